import { describe, expect, it } from 'vitest'

import { worldHash } from '../../../core/world/hash'
import { parseScenario } from '../language/parse'
import { statementsOf } from '../language/syntax'
import mailed from '../testing/pasted/lesson-wrapped-by-mail.raft?raw'
import joined from '../testing/pasted/two-lessons-joined.raft?raw'
import { lessonMoments } from '../testing/lesson-moments'
import { recordingsOfEvents } from './recordings-of-events'

// Both lessons were made by an earlier release. In the first, S1 stores three values. In the second, S2 crashes.
const head = joined.slice(0, joined.indexOf('event'))
const [firstSteps = '', firstRecording = '', secondSteps = '', secondRecording = ''] = joined
  .slice(head.length)
  .split(/(^recording .*\n)/mu)
const first = head + firstSteps + firstRecording
const second = head + secondSteps + secondRecording

/** Each sentence with the hash of its picture, or else the errors. */
async function stepsOf(text: string): Promise<readonly string[]> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad')
    return parsed.errors.map(({ line, sentence }) => `Line ${line}: ${sentence}`)
  const sentences = statementsOf(parsed.scenario, 'say')
  return lessonMoments(parsed.scenario).then(
    (worlds) => worlds.map((world, i) => `${sentences[i]?.text} ${worldHash(world)}`),
    (error: Error) => [error.message],
  )
}

function misfitIn(text: string) {
  const parsed = parseScenario(text)
  return parsed.type === 'ok' ? recordingsOfEvents(parsed.scenario).misfit : parsed.errors
}

const [ofFirst, ofSecond] = [await stepsOf(first), await stepsOf(second)]

describe('a lesson that mail has wrapped', () => {
  it('has the steps of the original', async () => {
    expect([ofFirst.length, ofSecond.length]).toEqual([5, 4])
    expect(await stepsOf(mailed)).toEqual(ofSecond)
  })

  const cut = (width: number) => (text: string) =>
    text.replaceAll(new RegExp(`.{${width}}(?=.)`, 'gu'), '$&\r\n')
  const atSpaces = (width: number, end: string) => (text: string) =>
    text.replaceAll(new RegExp(`(?=.{${width + 1}})(.{1,${width}}) `, 'gu'), `$1${end}`)

  it.each<[string, (text: string) => string]>([
    ['cut at column 40', cut(40)],
    ['cut at column 72', cut(72)],
    ['broken at spaces', atSpaces(40, '\n')],
    ['broken after spaces', atSpaces(60, ' \n')],
    ['broken at spaces, and inside long words', (text) => cut(50)(atSpaces(50, '\n')(text))],
    ['with spaces in its recording', (text) => text.replaceAll(/[\w-]{33}/gu, '$& \u00a0\t')],
    ['double-spaced', (text) => cut(60)(text).replaceAll('\n', '\n\n')],
    ['quoted', (text) => cut(60)(text).replaceAll(/^(?=[^\n])|^(?=\n)(?<!\r)/gmu, '> ')],
    ['quoted only in part', (text) => text.replaceAll(/^(?=say|recording)/gmu, '> ')],
    ['quoted twice', (text) => text.replaceAll(/^/gmu, '> > ').replaceAll(/ $/gmu, '')],
    ['indented and double-spaced', (text) => text.replaceAll(/[\w-]{70}/gu, '$&\n\n  ')],
  ])('opens whole when it is %s', async (_, wrap) => {
    expect(await stepsOf(wrap(joined))).toEqual([...ofFirst, ...ofSecond])
  })

  it.each([1, 2, 3, 4, 5])('may have %i characters on its last line', async (count) => {
    const at = first.length - 1 - count
    expect(await stepsOf(`${first.slice(0, at)}\n${first.slice(at)}`)).toEqual(ofFirst)
  })

  it('joins an answer and its reason, even where a line begins with a keyword', () => {
    const [answer, why] = [
      'The log of every single server is in',
      'Each of them has stored the leader’s',
    ]
    const text = `cluster S1\nsay "Go."\nask "Why?"\nright "${answer}\norder now, as it was before the crash."\n"${why}\nsnapshot."`
    const parsed = parseScenario(text)
    expect(parsed.type === 'ok' && statementsOf(parsed.scenario, 'right')).toEqual([
      {
        type: 'right',
        answer: `${answer} order now, as it was before the crash.`,
        why: `${why} snapshot.`,
      },
    ])
  })

  it('still reports a missing quotation mark, and a typo after a recording', async () => {
    expect(await stepsOf(first.replace('3 servers."', '3 servers.'))).toEqual([
      'Line 8: The closing quotation mark of this text is missing.',
    ])
    expect(await stepsOf(`${first}setle`)).toEqual([expect.stringMatching(/^Line 23: .*settle/u)])
    expect(await stepsOf(`${first}Best regards`)).toEqual([
      expect.stringMatching(/^Line 23: .*`Best`/u),
    ])
    expect(await stepsOf(`${head}${firstRecording}event11`)).toEqual([
      expect.stringMatching(/^Line 8: .*Did you mean `event`/u),
    ])
  })

  const long = 'say "S1 will lead, because its timer is the first one that fires.'
  it.each([
    'say "S1 will lead.\ntimeout S1\nsettle\nexpect S1.role=follower\nsay “Done.”',
    'say "S1 will lead.\nsay next"',
    `${long}\nexpect S1.role=leader S2.role=leader S3.role=leader\nsay next"`,
    `${long}\nexpect S1.role=leader # the "leader`,
    `${long}\n# the "leader`,
    `${long}\nsay “Done.”`,
  ])('takes no other line into a text that lacks its closing mark: %j', async (lines) => {
    expect((await stepsOf(`cluster S1 S2 S3\n${lines}`))[0]).toBe(
      'Line 2: The closing quotation mark of this text is missing.',
    )
  })
})

describe('lessons that were joined', () => {
  it.each([
    ['without the second one’s head', joined],
    ['as whole files', first + second],
    ['with recordings first', head + firstRecording + firstSteps + secondRecording + secondSteps],
    ['with recordings between', head + firstSteps + firstRecording + secondRecording + secondSteps],
  ])('each show their own pictures, %s', async (_, text) => {
    expect(await stepsOf(text)).toEqual([...ofFirst, ...ofSecond])
    expect(misfitIn(text)).toBeNull()
  })

  it('still play if both recordings are last, with a misfit where the events start again', async () => {
    const text = head + firstSteps + secondSteps + firstRecording + secondRecording
    expect(await stepsOf(text)).toHaveLength(ofFirst.length + ofSecond.length)
    expect(misfitIn(text)).toMatchObject({ line: 23, sentence: expect.stringMatching(/unclear/u) })
  })

  it('have a misfit if both recordings are last, and the events still rise', () => {
    const steps = 'event 11\nsay "One."\nevent 17\nsay "Two."\n'
    expect(misfitIn(head + steps + firstRecording + secondRecording)).toMatchObject({ line: 12 })
  })

  it.each([
    ['first', head + firstSteps + secondSteps + secondRecording, 23],
    ['second', first + secondSteps, 24],
  ])('have a misfit if the %s one has lost its recording', (_, text, line) => {
    expect(misfitIn(text)).toMatchObject({ line })
  })

  it('may come in any order, and twice', async () => {
    expect(await stepsOf(second + first + second)).toEqual([...ofSecond, ...ofFirst, ...ofSecond])
  })

  it.each([
    [
      'the middle one has lost its recording',
      first + secondSteps + firstSteps + secondRecording,
      36,
    ],
    ['the last one has lost its recording', joined + firstSteps, 37],
  ])('are refused where the events start again, if %s', async (_, text, line) => {
    expect(await stepsOf(text)).toEqual([
      expect.stringMatching(`^Line ${line}: The event numbers start again`),
    ])
  })

  it.each([
    ['above', first + head + secondSteps],
    ['below', first + head + secondSteps + first],
  ])('never take the recording %s from beyond a `cluster` line', async (_, text) => {
    expect(await stepsOf(text)).toEqual([
      expect.stringMatching(/^Line 30: `event` needs `recording` lines.* line 27/u),
    ])
  })

  it('are refused if the second one doesn’t begin with an event', async () => {
    expect(await stepsOf(`${first}cluster S1 S2 S3\ncrash S1`)).toEqual([
      expect.stringMatching(/^Line 24: Expected `event`/u),
    ])
  })
})

describe('a single lesson', () => {
  it.each([
    ['below its own', first + secondRecording],
    ['that is damaged', first + secondRecording.slice(0, 200)],
    ['above its steps', head + firstRecording + secondRecording + firstSteps],
    ['below its steps', head + firstRecording + firstSteps + secondRecording],
  ])('still plays with a leftover recording %s', async (_, text) => {
    expect(await stepsOf(text)).toEqual(ofFirst)
    expect(misfitIn(text)).toMatchObject({ sentence: expect.stringMatching(/^No step uses/u) })
  })

  it.each([
    ['below', head + firstSteps + firstSteps + firstRecording + secondRecording],
    ['above', head + firstRecording + secondRecording + firstSteps + firstSteps],
  ])('may go back to an earlier event, with a leftover recording %s', async (_, text) => {
    expect(await stepsOf(text)).toEqual([...ofFirst, ...ofFirst])
  })

  it('still plays with a leftover recording if it looks back between two of its steps', async () => {
    const steps = `${head + firstSteps}event 17\nsay "Look back."\n`
    const text = steps + firstRecording + secondRecording
    expect(await stepsOf(text)).toEqual(await stepsOf(steps + firstRecording))
    expect(misfitIn(text)).toMatchObject({ line: steps.split('\n').length - 2 })
  })

  it.each([
    ['to a later step than its first', `${first}event 11\nsay "Again."`],
    ['to its start, if its recording comes first', head + firstRecording + firstSteps + firstSteps],
  ])('goes back without a misfit %s', (_, text) => {
    expect(misfitIn(text)).toBeNull()
  })

  it('may go back to an earlier event, also when it is joined to another', async () => {
    const text = first + firstSteps + second
    expect(await stepsOf(text)).toEqual([...ofFirst, ...ofFirst, ...ofSecond])
  })
})

describe('a damaged recording is named by its line, once', () => {
  it.each([
    [
      'a changed letter',
      joined.replace('xRWBr9', 'xRWBr8'),
      'Line 36: The recording in line 36 is damaged',
    ],
    [
      'a replaced name',
      joined.replace('V66-hgy', 'Anna'),
      'Line 22: The recording in line 22 is damaged',
    ],
    [
      'a lost line',
      mailed.split('\n').toSpliced(22, 1).join('\n'),
      'Line 19: The recording in lines 19 to 28 is damaged',
    ],
    [
      'a lost first line',
      mailed.replace(/^recording.*\n/mu, ''),
      'Line 19: The recording in lines 19 to 28 is damaged',
    ],
    [
      'a foreign sign on every line',
      mailed.replaceAll(/^\S{76}/gmu, '$&='),
      'Line 20: Expected a piece of a recording',
    ],
  ])('%s', async (_, text, start) => {
    expect((await stepsOf(text)).map((error) => error.slice(0, start.length))).toEqual([start])
  })
})
