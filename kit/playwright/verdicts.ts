import { createCheckedFold } from '../../src/core/invariants/checked-fold'
import { explainHistory } from '../../src/linearizability/explain-history'
import {
  initialClient,
  joinHistories,
  type HistoryOperation,
} from '../../src/linearizability/history'
import { checkLinearizability } from '../../src/linearizability/linearizability'
import { describeVerdict } from '../../src/linearizability/linearizability-words'
import type { Point } from '../../src/playground/debug/debugger'
import { historyOfRun } from '../../src/playground/sharing/run-history'
import { emptyMap } from '../../src/core/lib/persistent-map'
import { historySvg, runHistorySvg } from '../../src/ui/picture/history/history-svg'
import { newWorld } from '../../src/core/world/new-world'
import { addFindings, type BranchCopy, type RunProblem, type Session } from './ledger'

/** `unknown` fails an assertion and its negation alike. */
export interface Verdict {
  readonly type: 'holds' | 'broken' | 'unknown'
  readonly sentence: string
}

/** The broken invariants and divergences of all branches, oldest first. */
export function findingsOf(sessions: readonly Session[]): readonly RunProblem[] {
  const branches = sessions.flatMap((session) => [...session.branches.values()])
  for (const branch of branches) recheck(branch)
  return branches.flatMap(({ findings }) => findings)
}

/** The place of the first broken invariant among the findings so far; null if there is none. */
export function firstViolation(sessions: readonly Session[]): Point | null {
  for (const [branch, { findings }] of sessions.flatMap(({ branches }) => [...branches])) {
    const events = findings.flatMap(({ event }) => event ?? [])
    if (events.length > 0) return { branch, event: Math.min(...events) }
  }
  return null
}

/** How many records of a branch were checked here. */
const checkedLengths = new WeakMap<BranchCopy, number>()

/** A fork may come before the recorder has judged the last events of the branch that is left. */
function recheck(branch: BranchCopy): void {
  const { recording, base, isVerified } = branch
  if (isVerified || typeof recording === 'string') return
  if (checkedLengths.get(branch) === recording.records.length) return
  checkedLengths.set(branch, recording.records.length)
  const fold = createCheckedFold(newWorld(recording.header), { stood: recording.stood })
  for (const record of recording.records) fold.add(record)
  addFindings(branch, {
    divergence: fold.divergence(),
    violations: fold.violations().filter(({ event }) => event > base),
  })
}

/** Whether every branch is linearizable, each together with the sessions that it continues. */
export function linearizabilityOf(sessions: readonly Session[], maxSteps?: number): Verdict {
  let unknown: string | null = null
  let isAnswered = false
  for (const session of sessions) {
    for (const id of session.branches.keys()) {
      const operations = historyOf(session, id)
      if (typeof operations === 'string') {
        unknown ??= `Not known: ${operations}`
        continue
      }
      const history = { initial: emptyMap<string>(), operations }
      const verdict = checkLinearizability(history, maxSteps)
      if (verdict.type === 'illegal')
        return { type: 'broken', sentence: describeVerdict(verdict, history) }
      if (verdict.type === 'unknown') unknown ??= describeVerdict(verdict, history)
      isAnswered ||= operations.some(
        ({ client, response }) => client !== initialClient && response !== null,
      )
    }
  }
  if (!isAnswered)
    unknown ??=
      'Not known: no command was answered, so there is nothing to judge. Local reads do not count.'
  if (unknown !== null) return { type: 'unknown', sentence: unknown }
  return { type: 'holds', sentence: 'The history is linearizable.' }
}

/** Draws the first history that is not linearizable, or else that of `fallback`. Null if it was not recorded. */
export function historyPicture(sessions: readonly Session[], fallback: BranchCopy): string | null {
  for (const session of sessions)
    for (const [id, branch] of session.branches) {
      const operations = historyOf(session, id)
      if (typeof operations === 'string') continue
      const explained = explainHistory({ initial: emptyMap(), operations })
      // Across reloads, positions are no events, so leaders and faults have no place.
      if (explained.verdict === 'illegal')
        return session.previous === null ? branchPicture(branch) : historySvg(explained)
    }
  return branchPicture(fallback)
}

function branchPicture({ recording, findings }: BranchCopy): string | null {
  const isReplayExact = findings.every(({ invariant }) => invariant !== null)
  return typeof recording === 'string' ? null : runHistorySvg(recording, isReplayExact)
}

/** The operations that lead to the end of a branch, or the reason why they are not known. */
function historyOf(
  { branches, first, previous }: Session,
  id: string,
): readonly HistoryOperation[] | string {
  const recording = branches.get(id)?.recording ?? `there is no branch ${id}.`
  if (typeof recording === 'string') return recording
  const operations = historyOfRun(recording)
  // A scenario or an opened run owes nothing to the cluster's databases.
  if (previous === null || recording.header.run !== first) return operations
  const earlier = historyOf(previous, previous.own)
  return typeof earlier === 'string' ? earlier : joinHistories([earlier, operations])
}
