import type { ServerDecision } from '../server/step'
import { electionWords } from './election-words'
import { memberWords } from './member-words'
import { replicationWords } from './replication-words'
import { readingWords, serviceWords, snapshotWords } from './service-words'
import type { DecisionWords, Phrase, SentenceContext } from './phrase'

/** The sentence for a decision, without its subject. */
export function describeDecision(decision: ServerDecision, speaker: SentenceContext): Phrase {
  // The compiler doesn't see that the decision fits the function under its own type.
  return decisionWords[decision.type](decision as never, speaker)
}

const decisionWords: DecisionWords = {
  ...electionWords,
  ...replicationWords,
  ...readingWords,
  ...snapshotWords,
  ...memberWords,
  ...serviceWords,
}
