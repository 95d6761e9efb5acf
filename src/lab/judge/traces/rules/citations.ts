import type { Holding, Position, ServerFacts } from './knowledge'
import type { Citation } from '../verdict'

/** A bare number would be taken for a term or an index. */
export const label = (server: string): string =>
  /^\d+$/.test(server) ? `server ${server}` : server

/** A line that shows what a server does. `act` is a sentence without its subject. */
export function cite(line: number, server: string, act: string): Citation {
  return { line, text: `${label(server)} ${act}` }
}

export const entryName = ({ index, term }: Position): string => `entry ${index} of term ${term}`

export const logEnding = (last: Position): string =>
  last.term === 0
    ? `a log that ends at index ${last.index}, without a term`
    : `a log that ends at ${entryName(last)}`

export function citeHolding({ name }: ServerFacts, holding: Holding): Citation[] {
  const { line, ackLine, leaderTerm } = holding
  const log = `its log up to ${entryName(holding)}`
  if (ackLine === null)
    return [{ line, text: `${label(name)}, leading term ${leaderTerm}, sends ${log}` }]
  return [
    { line, text: `The leader of term ${leaderTerm} sends ${label(name)} ${log}` },
    cite(ackLine, name, `acknowledges up to index ${holding.index}`),
  ]
}

export function citeCrash(server: ServerFacts, after: number): Citation[] {
  const { name, crashLine, isCrashImplied } = server
  return crashLine > after ? [cite(crashLine, name, isCrashImplied ? 'restarts' : 'crashes')] : []
}

/** What probably made a server lose the entry at `index`: a crash, or an overtaken message. */
export function citeLoss(server: ServerFacts, holding: Holding, index: number): Citation[] {
  const overtaken = server.recent.findLast(({ line, end }) => line > holding.line && end < index)
  const crash = citeCrash(server, holding.line)
  if (overtaken === undefined || crash.length > 0) return crash
  const { line, sentLine, end } = overtaken
  const act = `receives the message of line ${sentLine}, which ends at index ${end}`
  return [cite(line, server.name, act)]
}
