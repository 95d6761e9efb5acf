import { sentenceText, sentencesOf } from '../../../core/explain/sentences'
import { peerName } from '../../../core/explain/words'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { causalityOf, processOf } from './causality'

/**
 * A part of a run as a log for ShiViz (https://bestchai.bitbucket.io/shiviz/). Each event has two lines: its host
 * with the vector clock, and its description. ShiViz takes the first line of a file as the expression that parses
 * events, and the second as the delimiter between executions, which is empty here.
 *
 * The clocks count from the beginning of this part. Changes made on the page belong to a host called `page`, so they
 * are in order. Discarded messages belong to a host called `lost`, from which no other host receives anything.
 * Hashes are left out.
 */
export function shivizLog(steps: readonly RecordedStep[]): string {
  const causes = causalityOf(steps)
  const clocks = new Map<number, Clock>()
  const rows = new Map<string, Clock>()
  let log = `${shivizParser}\n\n`
  for (const step of steps) {
    if (step.record.type === 'hash') continue
    const host = hostOf(step)
    const known = (causes.get(step.event) ?? []).map((cause) => clocks.get(cause))
    const clock = merged([rows.get(host), ...known], host)
    clocks.set(step.event, clock)
    rows.set(host, clock)
    log += `${host} ${JSON.stringify(Object.fromEntries(clock))}\n${textOf(step)}\n`
  }
  return log
}

/** The regular expression with which ShiViz reads the log, two lines for each event. */
const shivizParser = String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`

type Clock = ReadonlyMap<string, number>

/** The maximum of all clocks, with the host's own count increased by one. */
function merged(clocks: readonly (Clock | undefined)[], host: string): Clock {
  const all = new Map<string, number>()
  for (const clock of clocks)
    for (const [name, count] of clock ?? []) all.set(name, Math.max(count, all.get(name) ?? 0))
  return all.set(host, (all.get(host) ?? 0) + 1)
}

function hostOf({ record }: RecordedStep): string {
  const process = processOf(record)
  if (process !== null) return process.replace(/\s/g, '_')
  return record.type === 'discard' && record.reason !== 'byHand' ? 'lost' : 'page'
}

/** The event's sentences in one line, even if keys or values contain line breaks. */
function textOf(step: RecordedStep): string {
  const sentences = sentencesOf(step).map(sentenceText).join(' ')
  const said = sentences === '' ? `${peerName(hostOf(step))}: ${step.record.type}` : sentences
  return `${step.event}: ${said.replace(/[\p{Cc}\p{Cs}\u2028\u2029]+/gu, ' ')}`
}
