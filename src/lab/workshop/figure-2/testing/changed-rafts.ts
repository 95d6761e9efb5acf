import { edited, type Edit } from '../../exercise-rafts'
import { correctRaft } from '../../stages'

/** Each set has the rules of the one before. Chapter 7 has the no-op, and servers that ignore RequestVote while they hear a leader. */
export const ruleSets = ['Figure 2 alone', 'chapter 7', 'pre-vote and check quorum'] as const
export type RuleSet = (typeof ruleSets)[number]

/** The code of the workshop's Raft under a set of rules, with the change of a line's claim, or with none. */
export function raftWith(rules: RuleSet, line: string | null): string {
  const edits = line === null ? [] : changes[line]
  if (edits === undefined) throw new Error(`The line ${line} has no change.`)
  const code = edited(figure2Raft, ...edits)
  if (rules === 'Figure 2 alone') return code
  return rules === 'chapter 7'
    ? withChapter7(code)
    : withCheckQuorum(withPreVote(withChapter7(code)))
}

const before = (text: string, added: string): Edit => [text, `${added}\n${text}`]
const after = (text: string, added: string): Edit => [text, `${text}\n${added}`]

const onTimeout = 'function onTimeout(name) {'
const onMessage = 'function onMessage(from, message, request) {'
const lastVariable = 'const waiting = new Map()'
const leaderHeard = "// Refuse a request that doesn't fit the log."
const elected = 'matchIndex[peer] = 0\n  }'

/** Heartbeats are empty, as the figure says. Missing entries follow when a heartbeat is accepted. */
const figure2Raft = edited(
  correctRaft,
  ["'leader') sendHeartbeats()", "'leader') sendHeartbeats(0)"],
  [
    'sendHeartbeats() {\n  for (const peer of peers) sendAppendEntries(peer)',
    'sendHeartbeats(most) {\n  for (const peer of peers) sendAppendEntries(peer, most)',
  ],
  ['sendAppendEntries(peer) {', 'sendAppendEntries(peer, most = maxEntries) {'],
  ['+ 1 + maxEntries', '+ 1 + most'],
  [
    'nextIndex[from] !== before',
    '(nextIndex[from] !== before || (reply.success && request.entries.length === 0))',
  ],
)

function withChapter7(code: string): string {
  return edited(
    code,
    after(elected, "log.push({ term: currentTerm, command: { id: 0, type: 'noop' } }); save()"),
    after(
      lastVariable,
      "let heardInTerm = null\nconst hearsLeader = () => role === 'leader' || heardInTerm === currentTerm",
    ),
    before(leaderHeard, "heardInTerm = currentTerm; setTimer('silence', 150)"),
    after(onTimeout, "if (name === 'silence' || name === 'election') heardInTerm = null"),
    after(onMessage, "if (message.type === 'RequestVote' && hearsLeader()) return"),
  )
}

/** A pre-vote asks whether the server would vote, so it uses the conditions of the vote, changed or not. */
function withPreVote(code: string): string {
  const conditions = code.match(/const (isFree|isUpToDate) = .*/gu)?.join('\n')
  return edited(
    code,
    [') startElection()', ') startPreVote()'],
    after(lastVariable, 'let preVotes = null'),
    before(leaderHeard, 'preVotes = null'),
    before(
      "if (message.type === 'RequestVoteReply')",
      `if (message.type === 'PreVote') onPreVote(from, message)
      if (message.type === 'PreVoteReply') onPreVoteReply(from, message, request)`,
    ),
    before(
      onTimeout,
      `function startPreVote() {
        role = 'follower'
        preVotes = new Set([me])
        const last = { lastLogIndex: log.length - 1, lastLogTerm: log.at(-1).term }
        for (const peer of peers) send(peer, { type: 'PreVote', asked: currentTerm + 1, ...last })
      }
      function onPreVote(from, { asked, lastLogIndex, lastLogTerm }) {
        ${conditions}
        const mayVote = asked > currentTerm || (asked === currentTerm && isFree)
        const granted = mayVote && isUpToDate && !hearsLeader()
        send(from, { type: 'PreVoteReply', granted, term: granted ? 0 : currentTerm })
      }
      function onPreVoteReply(from, { granted }, { asked }) {
        if (preVotes === null || !granted || asked !== currentTerm + 1) return
        if (preVotes.add(from).size < majority) return
        preVotes = null
        startElection()
      }`,
    ),
  )
}

function withCheckQuorum(code: string): string {
  return edited(
    code,
    after(
      lastVariable,
      "let active\nfunction awaitQuorum() { active = new Set([me]); setTimer('quorum', 300) }",
    ),
    after(elected, 'awaitQuorum()'),
    before('const before = nextIndex[from]', 'active.add(from)'),
    after(
      onTimeout,
      `if (name === 'quorum' && role === 'leader') {
        if (active.size >= majority) awaitQuorum()
        else role = 'follower'
      }`,
    ),
  )
}

const restored = '{ currentTerm, votedFor, log } = saved'
const isFree = 'votedFor === null || votedFor === from'
const logOrder = 'lastLogTerm - log.at(-1).term || lastLogIndex - (log.length - 1)'
const confirmed = 'request.prevLogIndex + request.entries.length'
const check = 'if (log[prevLogIndex]?.term !== prevLogTerm)'
const voteReply = "send(from, { type: 'RequestVoteReply'"
const appendReply = "send(from, { type: 'AppendEntriesReply'"
const olderLeader = 'if (term < currentTerm) return reply(false)'
const ignoreTermOf = (type: string): Edit =>
  after(onMessage, `if (message.type === '${type}') message.term = currentTerm`)

/** By the id of a line of Figure 2: the change that its claim describes. */
// prettier-ignore
const changes: Readonly<Record<string, readonly Edit[]>> = {
  'current-term': [[restored, '{ votedFor, log } = saved']],
  'voted-for': [[restored, '{ currentTerm, log } = saved']],
  log: [[restored, '{ currentTerm, votedFor } = saved']],
  'commit-index': [['Math.max(commitIndex, index)', 'index']],
  'last-applied': [
    ['let lastApplied = 0', 'let lastApplied = saved?.lastApplied ?? 0'],
    ['persist({ ', 'persist({ lastApplied, '],
    after('lastApplied += 1', 'save()'),
  ],
  'next-index': [['nextIndex[peer] = log.length', 'nextIndex[peer] = 1']],
  'match-index': [[`Math.max(matchIndex[from], ${confirmed})`, confirmed]],
  'vote-term': [ignoreTermOf('RequestVote')],
  'candidate-id': [[isFree, 'votedFor === null']],
  'last-log': [[logOrder, 'lastLogIndex - (log.length - 1) || lastLogTerm - log.at(-1).term']],
  'vote-older-term': [['term === currentTerm && isFree', 'isFree']],
  'vote-once': [[isFree, 'true']],
  'vote-up-to-date': [[`(${logOrder}) >= 0`, 'true']],
  'vote-reply-term': [["'candidate' || request.term !== currentTerm", "'candidate'"]],
  'vote-granted': [['if (reply.voteGranted) ', '']],
  'append-term': [ignoreTermOf('AppendEntries')],
  'leader-id': [['leaderId: me,', '']],
  'prev-log': [[check, 'if (prevLogIndex >= log.length)']],
  entries: [['maxEntries = 3', 'maxEntries = 1']],
  'leader-commit': [['leaderCommit: commitIndex', 'leaderCommit: 0']],
  'append-older-term': [[olderLeader, '']],
  'append-check': [before(check, 'if (prevLogIndex >= log.length) prevLogIndex = log.length - 1; else')],
  'append-conflict': [before('// Take the entries into the log.', 'log.length = prevLogIndex + 1; save()')],
  'append-new': [['if (index === log.length) ', '']],
  'append-commit': [['leaderCommit, prevLogIndex + entries.length', 'leaderCommit, log.length - 1']],
  'append-reply-term': [['term: currentTerm, success', 'term, success']],
  success: [['currentTerm, success', 'currentTerm, success, matchIndex: log.length - 1'], [confirmed, 'Math.min(reply.matchIndex, log.length - 1)']],
  apply: [['lastApplied < commitIndex', 'lastApplied < log.length - 1'], before('// Send it to the followers.', 'commitUpTo(commitIndex)')],
  'higher-term': [["votedFor = null\n    role = 'follower'", 'votedFor = null']],
  'follower-replies': [voteReply, appendReply].map((reply) => [reply, `role !== 'follower' && ${reply}`]),
  'follower-timeout': [["'election' && role !== 'leader'", "'election' && role === 'candidate'"]],
  'candidate-term': [['currentTerm += 1', '']],
  'candidate-own-vote': [['votedFor = me\n  votes = new Set([me])', 'votedFor = null\n  votes = new Set()']],
  'candidate-timer': [["'election') resetElectionTimer()", "'election') setTimer('election', 200)"]],
  'candidate-asks': [['of peers)\n    send', 'of peers.slice(1 - majority))\n    send']],
  'candidate-wins': [after(lastVariable, 'let count'), after('votes = new Set([me])', 'count = 1'), ['votes.add(from)', '{ votes.add(from); count++ }'], ['votes.size >=', 'count >=']],
  'candidate-yields': [after(olderLeader, "if (role === 'candidate') return")],
  'candidate-again': [["'election' && role !== 'leader'", "'election' && role === 'follower'"]],
  heartbeats: [["setTimer('heartbeat', 50)", '']],
  'client-command': [before('waiting.set(', "if (command.type === 'write') send(command.client, { id: command.id, result: command.value }); else")],
  'send-entries': [['nextIndex[peer] - 1', 'Math.max(0, log.length - 2)']],
  'on-success': [[confirmed, 'log.length - 1']],
  'on-refusal': [after('Math.min(before, request.prevLogIndex))', 'return')],
  'commit-rule': [[' && log[index].term === currentTerm', '']],
}
