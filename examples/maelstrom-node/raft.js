// Raft, as in Figure 2 of the paper. Each server runs this file from the top whenever it starts.

const majority = Math.floor((peers.length + 1) / 2) + 1
const maxEntries = 3

let currentTerm = 0
let votedFor = null
let log = [{ term: 0 }]
// Stage 4: After a crash, go on from what was saved.
if (saved) ({ currentTerm, votedFor, log } = saved)

let role = 'follower'
let votes = new Set()
let nextIndex = {}
let matchIndex = {}
let commitIndex = 0
let lastApplied = 0
// Stage 3: The commands that this server has taken from clients, by index.
const waiting = new Map()

resetElectionTimer()

function onTimeout(name) {
  if (name === 'heartbeat' && role === 'leader') sendHeartbeats()
  if (name === 'election') resetElectionTimer()
  if (name === 'election' && role !== 'leader') startElection()
}

function onMessage(from, message, request) {
  if (message.term > currentTerm) {
    currentTerm = message.term
    votedFor = null
    role = 'follower'
    // Stage 4: Save the new term.
    save()
  }
  if (message.type === 'RequestVote') onRequestVote(from, message)
  if (message.type === 'RequestVoteReply') onVoteReply(from, message, request)
  if (message.type === 'AppendEntries') onAppendEntries(from, message)
  // Stage 2: A follower has accepted or refused entries.
  if (message.type === 'AppendEntriesReply') onAppendReply(from, message, request)
}

function onCommand(command) {
  if (role !== 'leader') return false
  // Stage 2: Append the command to the log.
  log.push({ term: currentTerm, command })
  // Stage 4: Save the new entry.
  save()
  // Stage 3: Remember that its client waits.
  waiting.set(log.length - 1, command)
  // Stage 2: Send it to the followers.
  for (const peer of peers) sendAppendEntries(peer)
}

function resetElectionTimer() {
  setTimer('election', 150 + Math.random() * 150)
}

function startElection() {
  role = 'candidate'
  currentTerm += 1
  votedFor = me
  votes = new Set([me])
  // Stage 4: Save the term and the vote.
  save()
  const last = { lastLogIndex: log.length - 1, lastLogTerm: log.at(-1).term }
  for (const peer of peers)
    send(peer, { type: 'RequestVote', term: currentTerm, candidateId: me, ...last })
}

function onRequestVote(from, { term, lastLogIndex, lastLogTerm }) {
  const isFree = votedFor === null || votedFor === from
  // Stage 2: Compare the candidate's log with this server's.
  const isUpToDate = (lastLogTerm - log.at(-1).term || lastLogIndex - (log.length - 1)) >= 0
  const voteGranted = term === currentTerm && isFree && isUpToDate
  if (voteGranted) {
    votedFor = from
    resetElectionTimer()
    // Stage 4: Save the vote.
    save()
  }
  send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted })
}

function onVoteReply(from, reply, request) {
  if (role !== 'candidate' || request.term !== currentTerm) return
  if (reply.voteGranted) votes.add(from)
  if (votes.size >= majority) becomeLeader()
}

function becomeLeader() {
  role = 'leader'
  // Stage 2: Set nextIndex and matchIndex for each follower.
  for (const peer of peers) {
    nextIndex[peer] = log.length
    matchIndex[peer] = 0
  }
  sendHeartbeats()
}

function sendHeartbeats() {
  for (const peer of peers) sendAppendEntries(peer)
  setTimer('heartbeat', 50)
}

function sendAppendEntries(peer) {
  // Stage 2: Send the entries from the follower's nextIndex on.
  const prevLogIndex = nextIndex[peer] - 1
  send(peer, {
    type: 'AppendEntries',
    term: currentTerm,
    leaderId: me,
    prevLogIndex,
    prevLogTerm: log[prevLogIndex].term,
    entries: log.slice(prevLogIndex + 1, prevLogIndex + 1 + maxEntries),
    leaderCommit: commitIndex,
  })
}

function onAppendEntries(from, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
  const reply = (success) => send(from, { type: 'AppendEntriesReply', term: currentTerm, success })
  if (term < currentTerm) return reply(false)
  role = 'follower'
  resetElectionTimer()
  // Stage 2: Refuse a request that doesn't fit the log.
  if (log[prevLogIndex]?.term !== prevLogTerm) return reply(false)
  // Stage 2: Take the entries into the log.
  for (const [offset, entry] of entries.entries()) {
    const index = prevLogIndex + 1 + offset
    if (index < log.length && log[index].term !== entry.term) log.length = index
    if (index === log.length) log.push(entry)
  }
  // Stage 4: Save the entries.
  if (entries.length > 0) save()
  // Stage 3: Follow the leader's commitIndex.
  commitUpTo(Math.min(leaderCommit, prevLogIndex + entries.length))
  reply(true)
}

// Stage 2: Move the follower's nextIndex and matchIndex, and send what it still lacks.
function onAppendReply(from, reply, request) {
  if (role !== 'leader' || request.term !== currentTerm) return
  const before = nextIndex[from]
  if (reply.success) {
    matchIndex[from] = Math.max(matchIndex[from], request.prevLogIndex + request.entries.length)
    nextIndex[from] = matchIndex[from] + 1
    // Stage 3: Perhaps more is committed.
    advanceCommitIndex()
  } else {
    nextIndex[from] = Math.max(matchIndex[from] + 1, Math.min(before, request.prevLogIndex))
  }
  if (nextIndex[from] !== before && nextIndex[from] < log.length) sendAppendEntries(from)
}

// Stage 3: The leader finds out how far its log is committed.
function advanceCommitIndex() {
  for (let index = log.length - 1; index > commitIndex; index--) {
    const copies = 1 + peers.filter((peer) => matchIndex[peer] >= index).length
    if (copies >= majority && log[index].term === currentTerm) commitUpTo(index)
  }
}

// Stage 3: Raise commitIndex, apply the entries, and answer their clients.
function commitUpTo(index) {
  commitIndex = Math.max(commitIndex, index)
  while (lastApplied < commitIndex) {
    lastApplied += 1
    const { command } = log[lastApplied]
    const result = apply(lastApplied, command)
    const asked = waiting.get(lastApplied)
    if (asked?.id === command.id) send(asked.client, { id: asked.id, result })
    waiting.delete(lastApplied)
  }
}

// Stage 4: Write what must survive a crash.
function save() {
  persist({ currentTerm, votedFor, log })
}
