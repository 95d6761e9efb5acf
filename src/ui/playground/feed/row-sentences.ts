import type { Debugger } from '../../../playground/debug/debugger'
import { markWords, type TimelineMark } from '../../../playground/debug/timeline/mark'
import { allSentencesOf } from '../../../core/explain/sentences'
import { capital, count } from '../../../core/explain/words'
import type { Decision } from '../../../core/raft/index'
import type { RecordedStep, Sentence } from '../../../core/world/recorded-step'
import { feedRows, type FeedRow } from './feed-rows'
import type { ElectionRow, RunRow } from './run-rows'

/** The most events of an election that are read when it is opened, and the most rows made from them. */
const mostElectionEvents = 2000
const mostElectionRows = 60
/** Under load a client sends many commands in one step. */
const maxCommandsOfStep = 3

/** Identifies a row within its branch. An election or a fold keeps its key while it grows. */
export function keyOf(row: RunRow): string {
  if (row.type !== 'mark') return `${row.type} ${row.from}`
  return `${row.mark.type} ${row.event}${row.mark.type === 'violation' ? row.mark.invariant : ''}`
}

/** A row in the words that the timeline has for it. Its event need not be read for that. */
export function summaryOf(row: RunRow): FeedRow {
  const [subject, text] = wordsOf(row)
  const sentence = { subject, text, section: null, about: null, kind: 'other' } as const
  const isMilestone = row.type !== 'fold'
  return { key: keyOf(row), event: row.event, sentence: { ...sentence, isMilestone }, more: 0 }
}

function wordsOf(row: RunRow): readonly [subject: string, text: string] {
  switch (row.type) {
    case 'mark':
      return ['', capital(markWords(row.mark))]
    case 'election':
      return ['Election:', electionWords(row)]
    case 'fold':
      return ['', `${count(row.commands, 'command')} and ${count(row.commits, 'commit')} before`]
  }
}

function electionWords({ candidates, winner }: ElectionRow): string {
  const others = candidates.filter((server) => server !== winner?.server).toSorted()
  if (winner === null)
    return `${others.join(', ')} ${others.length === 1 ? 'asks' : 'ask'} for votes, no winner so far`
  const rivals = others.length === 0 ? '' : `; ${others.join(', ')} also tried`
  return `${winner.server} becomes the leader of term ${winner.term}${rivals}`
}

/** Reads the sentence of a mark, or the votes of an election. Empty if their events are no longer stored. */
export async function readDetails(
  cluster: Pick<Debugger, 'events'>,
  branch: string,
  row: RunRow,
): Promise<readonly FeedRow[]> {
  const { event } = row
  const from = row.type === 'mark' ? event : Math.max(row.from, event - mostElectionEvents)
  const steps = await cluster.events(from, event, branch).catch(() => [])
  if (row.type !== 'mark') return feedRows(steps, isOfElection, mostElectionRows)
  return steps
    .flatMap((step) => sentencesOfMark(row.mark, step))
    .map((sentence, i) => ({
      key: i === 0 ? keyOf(row) : `${keyOf(row)}.${i}`,
      event,
      sentence: { ...sentence, isMilestone: true },
      more: 0,
    }))
}

/** Elections are what servers say about themselves, and not about entries, links or clients. */
function isOfElection({ about, isMilestone }: Sentence): boolean {
  return about?.type === 'server' && isMilestone
}

/** One step can have several marks, such as a leader that steps down and replaces entries. Each has its own part. */
function sentencesOfMark(mark: TimelineMark, step: RecordedStep): readonly Sentence[] {
  const { applied } = step
  const sentencesWith = (isWanted: (type: string) => boolean) => {
    const decisions = applied.decisions.filter(({ type }) => isWanted(type))
    return allSentencesOf({ ...step, applied: { ...applied, decisions, settled: [] } })
  }
  switch (mark.type) {
    case 'violation':
      return []
    case 'truncation':
      return applied.decisions.flatMap((decision) =>
        decision.type === 'truncated' ? [replacementSentence(mark.server, decision)] : [],
      )
    case 'role':
      return sentencesWith((type) => type === 'becameFollower')
    case 'commit':
      return sentencesWith((type) => type === 'committed')
    case 'asked':
      return firstCommands(
        sentencesWith(() => true),
        step,
      )
    default:
      return sentencesWith((type) => type !== 'committed').slice(0, 1)
  }
}

function firstCommands(all: readonly Sentence[], { record }: RecordedStep): readonly Sentence[] {
  const inputs = record.type === 'clientStep' ? record.inputs : []
  const more = inputs.filter(({ type }) => type === 'submit').length - maxCommandsOfStep
  const [first, next] = [all.slice(0, maxCommandsOfStep), all[maxCommandsOfStep]]
  if (next === undefined || more <= 0) return first
  return [...first, { ...next, text: `sends ${count(more, 'more command')} in this step` }]
}

function replacementSentence(
  subject: string,
  { fromIndex, toIndex, oldTerm, newTerm }: Extract<Decision, { readonly type: 'truncated' }>,
): Sentence {
  const range = fromIndex === toIndex ? fromIndex : `${fromIndex} to ${toIndex}`
  const text = `replaces index ${range}: it had term ${oldTerm} there, the leader has term ${newTerm}`
  return { subject, text, section: '§5.3', about: null, kind: 'other', isMilestone: true }
}
