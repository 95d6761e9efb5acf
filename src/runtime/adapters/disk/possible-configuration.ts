import { stagingOf, type Configuration, type ServerId } from '../../../core/raft/index'

/** Whether a configuration from outside keeps the invariants of `Configuration`. */
export function isPossible(configuration: Configuration): boolean {
  const { voters, outgoing, learners, learnersNext, autoLeave } = configuration
  const staging = stagingOf(configuration)
  if (![voters, outgoing, learners, learnersNext, staging].every(isAscending)) return false
  if (staging.some((id) => !learners.includes(id))) return false
  // An empty list must be left out. Otherwise equal configurations would have different digests.
  if (staging.length === 0 && 'staging' in configuration) return false
  if (outgoing.length === 0 && (learnersNext.length > 0 || autoLeave)) return false
  const isVoter = (id: ServerId) => voters.includes(id) || outgoing.includes(id)
  const isLeaving = (id: ServerId) => outgoing.includes(id) && !voters.includes(id)
  return !learners.some(isVoter) && learnersNext.every(isLeaving)
}

/** Whether the ids are sorted, without duplicates. */
function isAscending(ids: readonly ServerId[]): boolean {
  return ids.every((id, place) => {
    const before = ids[place - 1]
    return before === undefined || before < id
  })
}
