import { createElement, useState } from 'react'
import { expect, it } from 'vitest'

import { openApp } from '../../app/testing/open-app'
import { seesTexts } from '../../app/testing/read-page'
import { useHeld, type ShownSentence } from './shown-sentence'

const said = (text: string, topic: string): ShownSentence => ({ text, topic, event: 1 })

it('keeps a sentence until it is read, unless the next is about something else', async () => {
  let say: (sentence: ShownSentence) => void = () => {}
  const outdated = new Set<string>()
  function Sentence() {
    const [latest, setLatest] = useState(said('x=1 is in one log.', 'write'))
    say = setLatest
    const { text, isOutdated } = useHeld(latest, true)
    if (isOutdated === true) outdated.add(text)
    return createElement('output', null, text)
  }
  await openApp('#/sandbox', { only: createElement(Sentence) })
  async function msUntil(sentence: ShownSentence): Promise<number> {
    const start = performance.now()
    say(sentence)
    await seesTexts('output', [sentence.text])
    return performance.now() - start
  }
  expect(await msUntil(said('S1 crashes.', 'crash'))).toBeLessThan(300)
  expect(await msUntil(said('S1 and S2 crash.', 'crash'))).toBeGreaterThan(600)
  expect([...outdated]).toEqual(['S1 crashes.'])
})
