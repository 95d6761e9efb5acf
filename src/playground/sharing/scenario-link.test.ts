import { describe, expect, it } from 'vitest'

import { readScenarioLink } from './read-scenario-link'
import { parseScenarioLink, scenarioLink, withWords, wordsIn } from './scenario-link'

const text = 'cluster S1 S2 S3 # three\nexpect S1.voters=S1S2+S2S3\nsay "50 % & more “ü”"\n'

describe('a link to a scenario', () => {
  it('has the text that was put into it', () => {
    expect(parseScenarioLink(scenarioLink(text))).toMatchObject({ text, step: null })
  })

  it.each([
    { by: 'JavaScript', fragment: `#/scenario?text=${encodeURIComponent(text)}` },
    {
      by: 'a form',
      fragment: `#/scenario?text=${encodeURIComponent(text).replaceAll('%20', '+')}`,
    },
  ])('may be written by $by', ({ fragment }) => {
    expect(readScenarioLink(fragment)).toMatchObject({ text, step: null })
  })

  it('is refused wherever its text is cut off, even if the rest is a valid scenario', () => {
    const link = scenarioLink(text)
    for (let end = link.indexOf('&text='); end < link.length; end++)
      expect(() => readScenarioLink(link.slice(0, end)), link.slice(0, end)).toThrow('is cut off')
  })

  it.each([
    { fragment: '#/scenario?', found: { text: '', step: null }, why: 'nothing in it' },
    { fragment: '#/scenario?text=%E0%A4%A&step=-1', found: { step: '-1' }, why: 'damaged text' },
    { fragment: '#/scenario?text=a&step=7', found: { text: 'a', step: '7' }, why: 'a step' },
    { fragment: '#/run?text=a', found: null, why: 'another name' },
  ])('is read with $why', ({ fragment, found }) => {
    if (found === null) expect(parseScenarioLink(fragment)).toBeNull()
    else expect(parseScenarioLink(fragment)).toMatchObject(found)
  })

  it('may carry a title and a note, like one to a run', () => {
    const link = withWords('#/run?v=1&d=abc', { title: 'Lost & found', note: 'Look at S3’s log.' })
    expect(wordsIn(link)).toEqual({ title: 'Lost & found', note: 'Look at S3’s log.' })
    expect(wordsIn(withWords(link, { title: ' ', note: '' }))).toEqual(wordsIn(link))
    expect(wordsIn('#/learn/figure-8')).toEqual({ title: null, note: null })
    expect(wordsIn(`#/run?note=${'n'.repeat(5000)}`).note).toHaveLength(300)
  })
})
