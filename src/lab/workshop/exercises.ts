import type { Stage } from './protocol'
import {
  batchingRaft,
  readIndexRaft,
  settersRaft,
  startingOverRaft,
  withMistake,
} from './exercise-rafts'
import { raftUpTo } from './stages'

/** Our Raft with one wrong line. */
export interface Exercise {
  /** The id in addresses, drafts and marks, so it never changes. Like the title, it says what goes wrong, and not why. */
  readonly name: string
  readonly title: string
  readonly stage: Stage
  readonly code: string
  /** The same code with the line mended. */
  readonly solution: string
  readonly hint: string
  /** A seed that fails and shrinks to a short run. */
  readonly seed: number
}

const exercise = (
  name: string,
  stage: Stage,
  seed: number,
  title: string,
  [right, wrong]: readonly [string, string],
  hint: string,
  solution = raftUpTo(stage),
): Exercise => ({
  name,
  title,
  stage,
  code: withMistake(solution, right, wrong),
  solution,
  hint,
  seed,
})

/** A repair's number is its place here, so new ones go to the end. */
export const exercises: readonly Exercise[] = [
  exercise(
    'nobody-wins',
    1,
    1,
    'Nobody wins',
    ['150 + Math.random() * 150', '150'],
    'When do the servers start their elections? If they always do it together, each has voted for itself before it is asked.',
  ),
  exercise(
    'a-generous-voter',
    1,
    1,
    'A generous voter',
    ['votedFor === null || votedFor === from', 'votedFor === null || votedFor !== me'],
    'A server has one vote in a term. It may repeat that vote, but only to the same candidate.',
  ),
  exercise(
    'an-easy-victory',
    1,
    6,
    'An easy victory',
    ['Math.floor((peers.length + 1) / 2) + 1', 'Math.ceil((peers.length + 1) / 2)'],
    'Any two majorities must share a server. Work out what the code takes for a majority of 3, 4 and 5.',
  ),
  exercise(
    'a-surprise-win',
    1,
    51,
    'A surprise win',
    ["role !== 'candidate' || request.term !== currentTerm", "role !== 'candidate'"],
    'A reply can take longer than an election. Which term was the vote given for?',
  ),
  exercise(
    'the-old-leader-returns',
    1,
    4,
    'The old leader returns',
    ['if (term < currentTerm) return', 'if (term > currentTerm) return'],
    'A server refuses every request of an older term. That is how a replaced leader finds out.',
  ),
  exercise(
    'the-wrong-winner',
    2,
    2,
    'The wrong winner',
    [
      '(lastLogTerm - log.at(-1).term || lastLogIndex - (log.length - 1)) >= 0',
      'lastLogIndex >= log.length - 1',
    ],
    'A longer log is not always more up to date. Something else is compared first.',
  ),
  exercise(
    'a-follower-agrees-too-much',
    2,
    2,
    'A follower agrees too much',
    ['log[prevLogIndex]?.term !== prevLogTerm', 'prevLogIndex >= log.length'],
    'Having an entry at prevLogIndex is not enough. It must be the same entry as the leader’s.',
  ),
  exercise(
    'left-behind',
    2,
    11,
    'Left behind',
    ['Math.min(before, request.prevLogIndex)', 'Math.min(before, request.prevLogIndex + 1)'],
    'After a refusal, the leader must try an earlier place in the log than the one that was refused.',
  ),
  exercise(
    'the-vanishing-entry',
    2,
    6,
    'The vanishing entry',
    ['index < log.length && log[index].term !== entry.term', 'index < log.length'],
    'A request may arrive late or twice. A follower deletes entries only where one conflicts with the leader’s.',
  ),
  exercise(
    'an-optimistic-leader',
    2,
    1,
    'An optimistic leader',
    ['request.prevLogIndex + request.entries.length', 'log.length - 1'],
    'The leader’s log may have grown since it sent the request. A reply vouches only for what that request held.',
  ),
  exercise(
    'a-follower-runs-ahead',
    3,
    11,
    'A follower runs ahead',
    ['Math.min(leaderCommit, prevLogIndex + entries.length)', 'leaderCommit'],
    'The leader may have committed more than this request brings. A follower commits only what it knows to match.',
    startingOverRaft,
  ),
  exercise(
    'committed-but-not-safe',
    3,
    1,
    'Committed, but not safe',
    ['copies >= majority && log[index].term === currentTerm', 'copies >= majority'],
    'This is Figure 8. An entry of an earlier term can be replaced even when a majority has it.',
  ),
  exercise(
    'a-broken-promise',
    3,
    1,
    'A broken promise',
    ['asked?.id === command.id', 'asked !== undefined'],
    'A leader can lose its office, and its entry with it. Is the command that is applied at an index the one that was asked for?',
  ),
  exercise(
    'a-fresh-start',
    4,
    7,
    'A fresh start',
    ['({ currentTerm, votedFor, log } = saved)', '({ currentTerm, log } = saved)'],
    'Three variables must survive a crash. Saving them is only half of that.',
  ),
  exercise(
    'an-empty-promise',
    4,
    1,
    'An empty promise',
    ['if (entries.length > 0) save()', 'if (entries.length > 1) save()'],
    'A follower’s yes tells the leader that the entries will survive a crash, however few they are.',
  ),
  exercise(
    'old-news',
    3,
    103,
    'Old news',
    [
      'if (request.round >= read.round) read.confirmedBy.add(from)',
      'if (reply.success) read.confirmedBy.add(from)',
    ],
    'A reply can be older than the read. Only the reply to a request that was sent after the read shows that this server still led then.',
    readIndexRaft,
  ),
  exercise(
    'a-second-chance',
    4,
    1,
    'A second chance',
    ['    votedFor = null\n    role', '    setVote(null)\n    role'],
    'A crash can come between two saves. The new term and the empty vote must reach the disk together.',
    settersRaft,
  ),
  exercise(
    'an-entry-from-nowhere',
    2,
    1,
    'An entry from nowhere',
    ["if (role !== 'leader' || commands.length === 0) return", 'if (commands.length === 0) return'],
    'onCommand has checked the role, but other events are handled before the timer fires. A check holds only in the step that makes it.',
    batchingRaft,
  ),
]
