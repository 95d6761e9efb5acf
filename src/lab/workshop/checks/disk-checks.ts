import { firstDifference, type Saved } from '../server/learner-values'
import type { EffectOf, Step } from '../server/step'
import type { Facts } from './facts'
import { accuse, type Finding } from './finding'

/** A crash may follow any save, so each one must keep what the server has promised. */
export function checkSave(facts: Facts, step: Step, effect: EffectOf<'persist'>): Finding | null {
  const { old, saved, hasOwnFields } = effect
  facts.of(step.move.server).savesOwnFields ||= hasOwnFields
  if (saved.currentTerm < old.currentTerm) {
    const text = `saves currentTerm ${saved.currentTerm} over ${old.currentTerm}`
    return accuse(step, 'term-falls', text, { effect })
  }
  if (losesVote(facts, step, old, saved)) {
    const text = `saves votedFor ${saved.votedFor} with term ${saved.currentTerm}, in which it has voted for ${old.votedFor === step.move.server ? 'itself' : old.votedFor}. After a crash at this point, it could vote again`
    return accuse(step, 'vote-changes', text, { effect })
  }
  const index = firstDifference(old.log, saved.log)
  const isStillNeeded =
    index < old.log.length && old.log[index]?.term === step.after.log[index]?.term
  const isAcknowledged = index <= facts.of(step.move.server).acknowledged
  if (!isStillNeeded || !isAcknowledged) return null
  const text = `saves a log without entry ${index}, which it has acknowledged. After a crash at this point, that entry would be gone`
  return accuse(step, 'forgets-entries', text, { effect, index })
}

/** A server starts again with what it has saved. */
export function checkRestart(facts: Facts, step: Step, disk: Saved): Finding | null {
  const { after } = step
  const clue = { pattern: /\bsaved\b/ }
  if (after.currentTerm < disk.currentTerm) {
    const text = `starts again with currentTerm ${after.currentTerm}, although it has saved ${disk.currentTerm}`
    return accuse(step, 'term-falls', text, { ...clue, variable: 'currentTerm' })
  }
  if (after.votedFor === null && losesVote(facts, step, disk, after)) {
    const text = `starts again with votedFor null, although it has saved votedFor ${disk.votedFor} for term ${disk.currentTerm}`
    return accuse(step, 'vote-changes', text, { ...clue, variable: 'votedFor' })
  }
  const index = firstDifference(disk.log, after.log)
  if (index === disk.log.length) return null
  const text = `starts again without entry ${index}, although it has saved it`
  return accuse(step, 'forgets-entries', text, { ...clue, variable: 'log', index })
}

function losesVote(facts: Facts, step: Step, old: Saved, now: Saved): boolean {
  const vote = facts.of(step.move.server).votes.get(now.currentTerm)
  const wasSaved = old.currentTerm === now.currentTerm && old.votedFor !== null
  // A vote for the term's leader, or for itself, lets it vote for nobody else.
  const harmless = [old.votedFor, step.move.server, facts.leaders.get(now.currentTerm)?.id]
  return wasSaved && !harmless.includes(now.votedFor) && vote !== undefined && vote.step !== step
}

/** A crash ends the candidacies that were not saved. The other checks have made sure that nothing rests on them. */
export function forgetUnsaved(facts: Facts, id: string, disk: Saved): void {
  const server = facts.of(id)
  server.lastApplied = null
  server.hasRestarted = true
  for (const [term, { candidate }] of server.votes) {
    const isSaved = term < disk.currentTerm || (term === disk.currentTerm && disk.votedFor !== null)
    if (isSaved || candidate !== id) continue
    server.votes.delete(term)
    server.candidacies.delete(term)
    if (facts.leaders.get(term)?.id === id) facts.leaders.delete(term)
  }
}
