import { firstStageWith, type Stage } from '../protocol'
import { type Command, type Entry, isSameCommand, isSameEntry } from '../server/learner-values'
import { commandName } from '../server/literal'
import type { Step } from '../server/step'
import { findWrongRead } from './client-history'
import { entryName, type Incident } from './finding'

/** The first step that breaks a promise of Raft to its users, whoever is to blame. */
export function findHarm(
  steps: readonly Step[],
  ids: readonly string[],
  stage: Stage,
): Incident | null {
  const leaders = new Map<number, string>()
  /** From index 1 on: the entries that some server has taken as committed. */
  const committed: { readonly entry: Entry; readonly step: Step }[] = []
  const applied = new Map<number, { readonly command: Command; readonly step: Step }>()
  const hasCommits = stage >= firstStageWith.commits

  function harmOfElection({ move: { server }, before, after }: Step): string | null {
    const term = after.currentTerm
    if (after.role !== 'leader' || (before.role === 'leader' && before.currentTerm === term))
      return null
    const rival = leaders.get(term) ?? server
    if (rival !== server)
      return `Term ${term} gets a second leader: first ${rival}, and now ${server}`
    leaders.set(term, server)
    const lost = committed.find(
      ({ entry, step }, at) =>
        step.after.currentTerm < term && !isSameEntry(entry, after.log[at + 1]),
    )
    if (lost === undefined) return null
    const owner = lost.step.move.server
    const claim = hasCommits
      ? `${owner} committed it`
      : `By ${owner}'s matchIndex, a majority had it`
    return `${server} becomes the leader without entry ${committed.indexOf(lost) + 1}, ${entryName(lost.entry)}. ${claim} in move ${lost.step.number}`
  }

  function harmOfApply(step: Step): string | null {
    for (const effect of step.effects) {
      if (effect.type !== 'apply') continue
      const { index, command } = effect
      const first = applied.get(index) ?? { command, step }
      applied.set(index, first)
      const hasWrite = command?.type === 'write' || first.command?.type === 'write'
      if (hasWrite && !isSameCommand(command, first.command))
        return `${step.move.server} applies ${commandName(command)} at index ${index}, where ${first.step.move.server} applied ${commandName(first.command)} in move ${first.step.number}`
    }
    return null
  }

  for (const step of steps) {
    const text = (step.isCut ? null : harmOfElection(step)) ?? harmOfApply(step)
    if (text !== null) return { step, text }
    if (step.isCut) continue
    const commitIndex = hasCommits ? step.after.commitIndex : indexOnMajority(step, ids)
    for (const entry of step.after.log.slice(committed.length + 1, commitIndex + 1))
      committed.push({ entry, step })
  }
  return findWrongRead(steps)
}

/** What a leader would commit, in the stage that has no commitIndex yet. */
function indexOnMajority({ move, after }: Step, ids: readonly string[]): number {
  if (after.role !== 'leader') return 0
  const indexes = ids.map((id) =>
    id === move.server ? after.log.length - 1 : (after.matchIndex[id] ?? 0),
  )
  const index = indexes.sort((a, b) => b - a)[Math.floor(ids.length / 2)] ?? 0
  return after.log[index]?.term === after.currentTerm ? index : 0
}
