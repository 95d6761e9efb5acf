import { readdirSync, readFileSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { solutionLink } from './course/lesson/solution-link'
import { readScenarioLink } from './playground/sharing/read-scenario-link'
import { scenarioLink } from './playground/sharing/scenario-link'
import { parseLink } from './runtime/recording/run-link'
import { parseScenario } from './runtime/scenario/language/parse'
import { formatRoute, fragmentIn, parseRoute } from './route'

const lesson =
  'title "A + B"\ncluster S1 S2 S3\nevent 15\nsay "It is “100%” sure."\nrecording 7VTRihs3\nrecording FNWktCGB\n'
const scenario = 'cluster S1 S2 S3\ntimeout S1 # the first\nsettle\nexpect leader=S1\n'
const links = {
  run: '#/run?v=1&d=7ZZviBR1-Mef_aOk&at=288&h=4541f436&view=space',
  workshop: '#/learn/workshop/write?code=0badf00dS0zOL-_',
  solution: solutionLink('two-leaders', ['t1', 'd2', 'c3']),
}

/** The address that the page has after it has read this one. */
function read(fragment: string): string | null {
  const page = parseRoute(fragment)
  return page && formatRoute(page)
}

describe.each(Object.entries(links))('white space in a link to a %s', (_, link) => {
  const escaped = ['%20', '%0D%0A', '%09', '%C2%A0', '%e2%80%af']

  it.each([' ', '\n', '\r\n  ', '\u00a0', ...escaped])('doesn’t matter anywhere: %j', (space) => {
    for (let at = '#/'.length; at <= link.length; at++)
      expect(read(link.slice(0, at) + space + link.slice(at))).toBe(link)
  })
})

function textIn(fragment: string): string {
  return readScenarioLink(read(fragment) ?? '')?.text ?? ''
}

/** A stray space inside a sentence can't be told from a wanted one, so spaces are left out here. */
function statementsIn(text: string): string {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(`${text} doesn’t parse`)
  return JSON.stringify(parsed.scenario.lines.flatMap((line) => line.statement ?? [])).replaceAll(
    /\s/gu,
    '',
  )
}

describe.each([lesson, scenario])('a link to the scenario %j', (text) => {
  it('opens with an escaped line break after every 72 characters', () => {
    const mailed = scenarioLink(text).replaceAll(/.{72}/gu, '$&%0D%0A')
    expect(statementsIn(textIn(mailed))).toBe(statementsIn(text))
  })

  it.each(['.', ').', ','])('opens with %j after it', (sign) => {
    expect(statementsIn(textIn(scenarioLink(`${text.trim()}\n`) + sign))).toBe(statementsIn(text))
  })

  it.each([' ', '\n', '\r\n  ', '\u00a0', '%20'])('opens with %j anywhere', (space) => {
    const link = `${scenarioLink(text)}&step=2`
    for (let at = '#/'.length; at <= link.length; at++)
      expect(statementsIn(textIn(link.slice(0, at) + space + link.slice(at)))).toBe(
        statementsIn(text),
      )
  })
})

it.each([
  ['say+%22Now%20S1+leads.%22', 'say "Now S1 leads."'],
  ['expect%20S1.role%3Dleader', 'expect S1.role=leader'],
  ['say+"Of+these,+20% be+50% 25"', 'say "Of these, 20% be 50% 25"'],
  ['fly%20S1', 'fly S1'],
])('keeps the spaces of a scenario that was written by hand: %s', (written, line) => {
  const start = 'cluster S1 S2 S3\ntimeout S1\nsettle\n'
  expect(textIn(scenarioLink(start) + written)).toBe(start + line)
})

it.each(['', '> ', '> > '])('finds a wrapped link in quoted mail that begins with %j', (start) => {
  const mailed = `https://example.org/raft/${links.run}`.replaceAll(/.{30}/gu, '$&\r\n> > ')
  expect(fragmentIn(start + mailed)).toBe(links.run)
})

it.each([links.run, `${scenarioLink(lesson)}&step=2`])(
  'finds a link that is broken every few characters',
  (link) => {
    const mailed = `<https://example.org/raft/${link.replaceAll('&', '&amp;')}>`
    const found = fragmentIn(mailed.replaceAll(/.{9}/gu, '$& \r\n')) ?? ''
    expect(readScenarioLink(found) ?? found).toEqual(readScenarioLink(link) ?? link)
  },
)

it.each([
  '#/run?v=1&d=abc&name=my%20run&title=Two%20leaders&note=Look%20at%20S1',
  '#/run?v=1&d=abc&title=50% be ok',
  '#/run?rule=electionRestriction%20is%20the%20link',
  '#/run?file=my%20run.json',
  '#/scenario?text=cluster%20S1%20S2%0Asay%20%22a%20b%22',
  '#/scenario?text=cluster+S1+S2+S3%0Acrash%20S1',
])('keeps the spaces that belong to %s', (link) => {
  expect(read(link)).toBe(link)
})

it('keeps a no-break space in a lesson’s sentence', () => {
  const text = 'cluster S1\nsay "Qui gagne\u00a0?"'
  expect(textIn(scenarioLink(text))).toBe(text)
})

it('keeps the error of a scenario whose own lines end in CRLF', () => {
  const text = 'cluster S1 S2 S3 # three servers\r\nsetle\r\nexpect S1.role=follower'
  expect(textIn(scenarioLink(text))).toBe(text)
})

it('reads the step of a link without the full stop after it', () => {
  expect(readScenarioLink(`${scenarioLink(scenario)}&step=2.`)?.step).toBe('2')
})

describe('a comment never swallows the next line', () => {
  const lines = [
    'cluster S1 S2 S3 # three',
    'timeout S1 # first',
    'settle # wait',
    'expect leader=S2',
  ]

  it.each(['\n', '\r\n'])('of a link with %j, wherever a space stands', (end) => {
    const text = lines.join(end) + end
    const link = scenarioLink(text)
    for (const space of ['%20', '%C2%A0', '%09'])
      for (let at = link.indexOf('%23'); at < link.lastIndexOf('expect'); at++) {
        const mailed = `${link.slice(0, at)}${space}${link.slice(at)}.`
        const isBroken = parseScenario(textIn(mailed)).type === 'bad'
        if (!isBroken) expect(statementsIn(textIn(mailed)), mailed).toBe(statementsIn(text))
      }
  })

  it.each(['#', '//'])('of a wrong scenario with both kinds of line ends, after %s', (sign) => {
    const text = `cluster S1 S2 S3 ${sign} three\r\nsetle\r\nexpect leader=S2\n`
    expect(textIn(scenarioLink(text))).toBe(text)
  })
})

const scenarioFolder = 'src/runtime/scenario/testing/first-release'

it.each(readdirSync(scenarioFolder))('the link to %s opens with escaped line breaks', (name) => {
  const text = readFileSync(`${scenarioFolder}/${name}`, 'utf8')
  expect(textIn(scenarioLink(text).replaceAll(/.{72}/gu, '$&%0D%0A'))).toBe(text)
})

it('keeps a bare % in a link that was written by hand', () => {
  const link = '#/scenario?text=cluster%20S1%0Asay%20%22At%2050%%2010%20messages%22'
  expect(textIn(link)).toBe('cluster S1\nsay "At 50% 10 messages"')
})

it('opens a scenario from Windows with a space inside a line end, and another in a word', () => {
  const link = '#/scenario?text=cluster+S1+S2%0%20D%0Atime%20out+S1%0D%0Asettle'
  expect(textIn(link)).toBe('cluster S1 S2\r\ntimeout S1\r\nsettle')
})

it.each(['.', '%3E', ').'])('a run’s link keeps its breakpoints with %s after it', (sign) => {
  const link = `${links.run}&bp=violation`
  expect(parseLink(link)?.breakpoints).toHaveLength(1)
  expect(parseLink(link + sign)).toEqual(parseLink(link))
})
