export interface GlossaryEntry {
  readonly word: string
  /** A regular expression for the word's forms, without capturing groups. */
  readonly forms: string
  /** As in a lesson's `source` line; may be empty. */
  readonly source: string
  readonly meaning: string
}

/** From basic words to advanced ones, roughly as the course introduces them. */
export const glossary: readonly GlossaryEntry[] = [
  { word: 'server', forms: 'servers?', source: '§2', meaning: 'A computer that keeps values and answers requests. Here they are called S1, S2 and so on.' },
  { word: 'client', forms: 'clients?', source: '§2', meaning: 'A program that asks the servers to write or read a value.' },
  { word: 'command', forms: 'commands?', source: '§2', meaning: 'One change that a client asks for, such as x=1.' },
  { word: 'log', forms: 'logs?', source: '§5.3', meaning: 'A server’s numbered list of commands, kept on its disk.' },
  { word: 'entry', forms: 'entry|entries', source: '§5.3', meaning: 'One place in a log. It holds a command and the term in which a leader created it.' },
  { word: 'index', forms: 'index(?:es)?', source: '§5.3', meaning: 'The position of an entry in the log, counted from 1.' },
  { word: 'state machine', forms: 'state machines?', source: '§2', meaning: 'The part of a server that runs commands and holds the values. The same commands in the same order always give the same values.' },
  { word: 'apply', forms: 'appl(?:y|ies|ied)', source: '§5.3', meaning: 'To run an entry’s command in the state machine. Servers apply committed entries only, in the order of the log.' },
  { word: 'leader', forms: 'leaders?', source: '§5.1', meaning: 'The server that takes commands from clients, decides their order and copies them to the others.' },
  { word: 'follower', forms: 'followers?', source: '§5.1', meaning: 'A server that only replies to leaders and candidates. It tells clients to ask the leader.' },
  { word: 'cluster', forms: 'clusters?', source: '§5.1', meaning: 'The servers that keep one log together.' },
  { word: 'consensus', forms: 'consensus', source: '§2', meaning: 'Agreement among servers that is final, even if some of them fail. In Raft they agree on each entry of the log.' },
  { word: 'majority', forms: 'majority|majorities|quorum', source: '§5.2', meaning: 'More than half of all members, running or not: 2 of 3, 3 of 4, 3 of 5. Any two majorities share a server. Also called a quorum.' },
  { word: 'committed', forms: 'commit(?:s|ted)?', source: '§5.3', meaning: 'A committed entry will never be replaced. An entry is committed once the leader that created it has stored it on a majority. All entries before it are then committed too. The servers learn that later.' },
  { word: 'partition', forms: 'partitions?', source: '§2', meaning: 'A network failure that splits the servers into groups that can’t reach each other.' },
  { word: 'Byzantine', forms: 'Byzantine', source: '§2', meaning: 'A failure in which a server lies or breaks the rules. Raft does not protect against it.' },
  { word: 'election timeout', forms: 'election time(?:out|r)s?', source: '§5.2', meaning: 'How long a server waits to hear from a leader before it starts an election. The server picks this time at random whenever it restarts its timer, for example from 150 to 300 ms.' },
  { word: 'term', forms: 'terms?', source: '§5.1', meaning: 'A numbered period that begins with an election and has at most one leader.' },
  { word: 'currentTerm', forms: 'currentTerm', source: 'Figure 2', meaning: 'The highest term that a server has seen. It begins at 0 and never goes down.' },
  { word: 'candidate', forms: 'candidates?', source: '§5.2', meaning: 'A server that has started an election and asks for votes.' },
  { word: 'RequestVote', forms: 'RequestVote', source: 'Figure 2', meaning: 'A candidate’s request for a vote. It carries the candidate’s term, candidateId, lastLogIndex and lastLogTerm. The reply has the voter’s term and voteGranted.' },
  { word: 'RPC', forms: 'RPCs?', source: '§5.1', meaning: 'Remote procedure call: a request to another server, with its reply. Basic Raft has two, RequestVote and AppendEntries.' },
  { word: 'votedFor', forms: 'votedFor', source: 'Figure 2', meaning: 'The candidate for which this server has voted in its current term, if any. The server clears votedFor only when its term rises.' },
  { word: 'heartbeat', forms: 'heartbeats?', source: '§5.2', meaning: 'A message that the leader sends regularly, so that the followers restart their timers and start no election. It is an AppendEntries that may carry no entries.' },
  { word: 'step down', forms: 'step(?:s|ped)? down', source: '§5.1, §5.2', meaning: 'To become a follower again. A leader or candidate steps down when it sees a higher term. A candidate also steps down when it hears from the leader of its own term.' },
  { word: 'split vote', forms: 'split votes?', source: '§5.2', meaning: 'An election in which the votes are divided, so that no candidate has a majority.' },
  { word: 'safety', forms: 'safety', source: '§5.4', meaning: 'The promise that nothing wrong ever happens, such as the loss of a committed entry. Raft’s safety does not depend on timing.' },
  { word: 'liveness', forms: 'liveness', source: '§5.6', meaning: 'The promise that the cluster makes progress: it elects a leader and commits entries. Unlike safety, liveness depends on timing.' },
  { word: 'availability', forms: 'availability|available', source: '§5.6', meaning: 'A cluster is available while its clients get answers. For that it needs a stable leader that can reach a majority.' },
  { word: 'AppendEntries', forms: 'AppendEntries', source: 'Figure 2', meaning: 'The leader’s request to store entries. It also carries the leader’s term, leaderId, prevLogIndex, prevLogTerm and leaderCommit. The reply has the follower’s term and success.' },
  { word: 'commitIndex', forms: 'commitIndex', source: 'Figure 2', meaning: 'The highest index that a server knows to be committed. Entries after it have a dashed border.' },
  { word: 'lastApplied', forms: 'lastApplied', source: 'Figure 2', meaning: 'The highest index that a server has applied. While lastApplied is below commitIndex, the server applies the next entry.' },
  { word: 'leaderCommit', forms: 'leaderCommit', source: 'Figure 2', meaning: 'The leader’s commitIndex, which every AppendEntries carries. A follower raises its own commitIndex to this number, but only as far as that message has checked or filled its log.' },
  { word: 'prevLogIndex, prevLogTerm', forms: 'prevLog(?:Index|Term)', source: 'Figure 2', meaning: 'The index and term of the entry just before those that an AppendEntries carries.' },
  { word: 'consistency check', forms: 'consistency check', source: '§5.3', meaning: 'A follower accepts AppendEntries only if its own entry at prevLogIndex has the term prevLogTerm.' },
  { word: 'conflict', forms: 'conflict(?:s|ing)?', source: '§5.3', meaning: 'Two entries conflict if they have the same index but different terms. A follower deletes an entry that conflicts with one from the leader, and all entries after it.' },
  { word: 'Log Matching', forms: 'Log Matching', source: 'Figure 3', meaning: 'If two logs have an entry with the same index and term, they are equal up to that entry.' },
  { word: 'nextIndex', forms: 'nextIndex', source: 'Figure 2', meaning: 'The index of the next entry that the leader will send to a follower. It begins just after the leader’s last entry, and the leader lowers it when the consistency check fails.' },
  { word: 'matchIndex', forms: 'matchIndex', source: 'Figure 2', meaning: 'The highest index up to which a follower has confirmed the leader’s log. It begins at 0.' },
  { word: 'lastLogIndex, lastLogTerm', forms: 'lastLog(?:Index|Term)', source: 'Figure 2', meaning: 'The index and term of a candidate’s last entry. A voter compares them with its own last entry, to see which log is more up-to-date.' },
  { word: 'up-to-date', forms: 'up-to-date', source: '§5.4.1', meaning: 'Of two logs, the one whose last entry has the later term is more up-to-date. If both end in the same term, the longer log is more up-to-date.' },
  { word: 'election restriction', forms: 'election restriction', source: '§5.4.1', meaning: 'A server refuses its vote if its own log is more up-to-date than the candidate’s.' },
  { word: 'no-op', forms: 'no-ops?', source: '§8', meaning: 'An entry without a command; the name is short for “no operation”. A new leader appends one so that it can commit an entry of its own term without waiting for a client.' },
  { word: 'commit rule', forms: 'commit rule', source: '§5.4.2', meaning: 'A leader counts copies only for entries of its own term. When such an entry is on a majority, that entry and all entries before it are committed.' },
  { word: 'invariant', forms: 'invariants?', source: 'Figure 3', meaning: 'Something that is true at every moment of every run. This page checks Raft’s five safety properties, and a few more, after every event.' },
  { word: 'Election Safety', forms: 'Election Safety', source: 'Figure 3', meaning: 'A term has at most one leader.' },
  { word: 'Leader Append-Only', forms: 'Leader Append-Only', source: 'Figure 3', meaning: 'While a server leads, it only adds to its log, and never changes or deletes an entry.' },
  { word: 'Leader Completeness', forms: 'Leader Completeness', source: 'Figure 3', meaning: 'Once an entry is committed, the leader of every later term has it.' },
  { word: 'State Machine Safety', forms: 'State Machine Safety', source: 'Figure 3', meaning: 'No two servers ever apply different entries at the same index.' },
  { word: 'persistent state', forms: 'persistent state', source: 'Figure 2', meaning: 'What a server writes to disk before it replies: currentTerm, votedFor and its log.' },
  { word: 'stale read', forms: 'stale', source: '§8', meaning: 'A read that returns an old value, although a newer value had been written, or read by a client, before this read began.' },
  { word: 'CAP', forms: 'CAP', source: '', meaning: 'Consistency, availability, partition tolerance: during a partition, a service can’t both avoid wrong answers and answer on every side.' },
  { word: 'linearizable', forms: 'linearizab(?:le|ility)', source: '§8', meaning: 'To its clients the cluster looks like one server: each request seems to take effect at one moment between its start and its answer. Requests that overlap in time may take effect in either order.' },
  { word: 'Exactly Once', forms: 'Exactly Once', source: '§8', meaning: 'A command takes effect only once, however often its client sends it.' },
  { word: 'session', forms: 'sessions?', source: '§8', meaning: 'What the state machine remembers of a client, so that it can recognize a retry: the serial number of the client’s latest command, with its answer. That is enough if a client has only one command outstanding.' },
  { word: 'ReadIndex', forms: 'ReadIndex', source: 'thesis §6.4', meaning: 'A way to read without a log entry. A leader that has committed an entry of its own term notes its commitIndex. It answers once a majority has replied to new heartbeats and it has applied its log up to that index.' },
  { word: 'configuration', forms: 'configurations?', source: '§6', meaning: 'The list of members, among which majorities are counted. A server uses the latest configuration in its log, even before that entry is committed.' },
  { word: 'joint consensus', forms: 'joint consensus', source: '§6', meaning: 'A phase of a membership change in which elections and commits need a majority of the old members and a majority of the new.' },
  { word: 'learner', forms: 'learners?', source: 'thesis §4.2.1', meaning: 'A server that gets the log but counts in no majority, so that no write has to wait while it catches up. The paper calls it a non-voting member.' },
  { word: 'snapshot', forms: 'snapshots?', source: '§7', meaning: 'A saved copy of the state machine, which replaces the entries applied so far.' },
  { word: 'InstallSnapshot', forms: 'InstallSnapshot', source: 'Figure 13', meaning: 'The message in which a leader sends its snapshot to a follower that needs discarded entries.' },
  { word: 'pre-vote', forms: 'pre-votes?', source: 'thesis §9.6', meaning: 'A server asks whether it could win before it raises its term. So a server that can’t win doesn’t make a working leader step down.' },
  { word: 'check quorum', forms: 'check quorum', source: 'thesis §6.2', meaning: 'A leader steps down if no majority has replied for an election timeout, so that the other servers can elect a leader that works.' },
  { word: 'lease', forms: 'leases?', source: 'thesis §6.4.1', meaning: 'A short time in which no other leader can be elected, so that the leader may answer reads alone. It is safe only if all clocks run at nearly the same speed.' },
  { word: 'flow control', forms: 'flow control', source: 'thesis §10.2.2', meaning: 'A limit on the unanswered messages that a leader sends to one follower.' },
  { word: 'torn write', forms: 'torn writes?', source: '', meaning: 'A disk write that a crash left half done.' },
] // prettier-ignore

/** A piece of a text, with its entry if it is a word of the glossary. */
interface TextPart {
  readonly text: string
  readonly entry: GlossaryEntry | null
}

/** Advanced words come first, so that “Log Matching” is found rather than “log”. */
const advancedFirst = glossary.toReversed()
const anyWord = new RegExp(
  `\\b(?:${advancedFirst.map(({ forms }) => `(${forms})`).join('|')})\\b`,
  'giu',
)

/** These are in nearly every sentence, so only lessons for beginners mark them. */
const basicWords = new Set(
  'server client command log entry index leader follower cluster term candidate'.split(' '),
)

/** Splits a text of a lesson of this `level` at the first use of each of its `limit` most advanced glossary words. */
export function splitAtGlossaryWords(
  text: string,
  limit: number,
  level: number,
): readonly TextPart[] {
  const found = [...text.matchAll(anyWord)]
  const marked = advancedFirst
    .flatMap((entry, i) => {
      if (level > 1 && basicWords.has(entry.word)) return []
      const match = found.find((groups) => groups[i + 1] !== undefined)
      return match === undefined ? [] : [{ entry, start: match.index, word: match[0] }]
    })
    .slice(0, limit)
    .toSorted((a, b) => a.start - b.start)
  const parts: TextPart[] = []
  let end = 0
  for (const { entry, start, word } of marked) {
    parts.push({ text: text.slice(end, start), entry: null }, { text: word, entry })
    end = start + word.length
  }
  return [...parts, { text: text.slice(end), entry: null }]
}
