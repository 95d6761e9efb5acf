import { expect, it } from 'vitest'

import { chapters, lessonFiles, readLesson } from './course'
import { glossary, splitAtGlossaryWords } from './glossary'
import { answerWords } from '../../deck/lesson'

/** The words with which the course explains each entry of the glossary. */
const explanations: Record<string, string> = {
  server: 'a server: a computer',
  client: 'a client: a program',
  command: 'a command, an instruction to',
  log: 'This list is called the log',
  entry: 'Each box is an entry',
  index: 'position of an entry is called its index',
  'state machine': 'holds the values is its state machine',
  apply: 'applies the entries: it runs their commands',
  leader: 'the leader, decides the order',
  follower: 'followers, and never choose',
  cluster: 'together are a cluster',
  consensus: 'is called consensus',
  majority: 'More than half of all servers is a majority',
  committed: 'committed: it will never be undone',
  partition: 'This is called a partition',
  Byzantine: 'is called a Byzantine failure',
  'election timeout': 'election timer, which shows how much longer',
  term: 'a numbered period, a term',
  currentTerm: 'raised its currentTerm',
  candidate: 'a candidate: it votes for itself',
  RequestVote: 'request is called RequestVote',
  RPC: 'with its reply is an RPC',
  votedFor: 'notes that in votedFor',
  heartbeat: 'heartbeats: messages that',
  'step down': 'steps down: it becomes a follower',
  'split vote': 'This is called a split vote',
  safety: 'Safety means',
  liveness: 'Liveness means',
  availability: 'availability: clients get answers',
  AppendEntries: 'an RPC called AppendEntries',
  commitIndex: 'commitIndex, the highest index',
  lastApplied: 'lastApplied, the highest index applied',
  leaderCommit: 'commitIndex, as leaderCommit',
  'prevLogIndex, prevLogTerm': 'the entry just before: prevLogIndex',
  'consistency check': 'This test is called the consistency check',
  conflict: 'This is called a conflict',
  'Log Matching': 'This property is called Log Matching',
  nextIndex: 'nextIndex, the entry to send next',
  matchIndex: 'the highest index up to which the follower has confirmed',
  'lastLogIndex, lastLogTerm': 'its last entry: lastLogIndex',
  'up-to-date': 'ends in the later term is more up-to-date',
  'election restriction': 'This is the election restriction:',
  'no-op': 'a no-op, an entry without a command',
  'commit rule': 'the commit rule: a leader',
  invariant: 'an invariant: it holds',
  'Election Safety': 'Election Safety: a term',
  'Leader Append-Only': 'Leader Append-Only: while',
  'Leader Completeness': 'Leader Completeness: the leader',
  'State Machine Safety': 'State Machine Safety: no two',
  'persistent state': 'kept on disk, the persistent state',
  'Exactly Once': 'should count exactly once',
  'stale read': 'outdated answer like this is a stale read',
  linearizable: 'is called linearizable',
  session: 'This record is the client’s session',
  ReadIndex: 'is called ReadIndex',
  configuration: 'members is its configuration',
  'joint consensus': 'joint consensus: S1 appends',
  learner: 'a learner: it gets the log',
  snapshot: 'a copy of its state machine, a snapshot',
  InstallSnapshot: 'a message called InstallSnapshot',
  CAP: 'That is the CAP theorem',
  'pre-vote': 'pre-vote: S3 first asks',
  'check quorum': 'With check quorum, a leader counts',
  lease: 'a lease: a time in which',
  'flow control': 'is called flow control',
  'torn write': 'This is called a torn write',
}

/** All that a learner reads, in order. A card may name what its lesson explains, so it comes after the steps. */
const texts = lessonFiles.map(readLesson).flatMap(({ title, about, goal, steps }) => [
  ...(goal === null ? [] : [goal.text, ...goal.hints, ...goal.lost.map(({ text }) => text)]),
  ...steps.flatMap(({ say, question }) => [
    say.text,
    question?.text ?? '',
    ...(question?.answers ?? []).flatMap((answer) => [
      // A puzzle's answers give a property in plain words, and its name in brackets.
      goal === null ? answerWords(answer) : answerWords(answer).replace(/ \(.+\)$/u, ''),
      answer.why,
    ]),
  ]),
  title,
  about,
])

it.each(glossary)('“$word” is explained where it is first used', ({ word, forms }) => {
  const pattern = new RegExp(`\\b(${forms})\\b`, 'iu')
  expect(texts.find((text) => pattern.test(text))).toContain(explanations[word])
})

it('marks the most advanced words of a sentence, once each, and keeps its text', () => {
  const sentence = 'Terms determine Log Matching: a server logs its term.'
  const parts = splitAtGlossaryWords(sentence, 2, 1)
  expect(parts.map(({ text }) => text).join('')).toBe(sentence)
  expect(parts.flatMap(({ text, entry }) => (entry === null ? [] : [[text, entry.word]]))).toEqual([
    ['Terms', 'term'],
    ['Log Matching', 'Log Matching'],
  ])
})

it('marks “server” and “term” in no lesson after chapter 2', () => {
  const marked = chapters
    .slice(2)
    .flatMap(({ files }) => files.map(readLesson))
    .filter(({ goal }) => goal === null)
    .flatMap(({ steps, level }) =>
      steps.flatMap(({ say }) => splitAtGlossaryWords(say.text, 3, level)),
    )
    .map(({ entry }) => entry?.word)
  expect(marked).toContain('commitIndex')
  expect(marked.filter((word) => word === 'server' || word === 'term')).toHaveLength(0)
})
