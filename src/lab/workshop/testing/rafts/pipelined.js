'use strict';
// Raft with pipelined replication. A follower is either being probed (one
// request at a time, until the logs meet) or streamed to (nextIndex runs ahead).

const BATCH_SIZE = 4;
const WINDOW_SIZE = 32; // unacknowledged entries per follower
const HEARTBEAT_MS = 50;
const ELECTION_MS = 150;
const QUORUM = Math.floor((peers.length + 1) / 2) + 1;

var currentTerm = saved ? saved.currentTerm : 0;
var votedFor = saved ? saved.votedFor : null;
var log = saved ? saved.log.slice() : [{ term: 0 }];

var role = 'follower';
var commitIndex = 0;
var matchIndex = {};

let nextIndex = {};
let probing = {};
let ballots = new Set();
let appliedIndex = 0;
let durableIndex = log.length - 1;
const waiting = new Map(); // index -> term in which we accepted a command there

function tailIndex() {
  return log.length - 1;
}

function flush() {
  persist({ currentTerm, votedFor, log });
  durableIndex = tailIndex();
}

function armElection() {
  setTimer('election', ELECTION_MS + Math.floor(Math.random() * ELECTION_MS));
}

function adoptTerm(term) {
  const wasLeader = role === 'leader';
  role = 'follower';
  currentTerm = term;
  votedFor = null;
  flush();
  if (wasLeader) armElection();
}

// Elections

function campaign() {
  role = 'candidate';
  currentTerm += 1;
  votedFor = me;
  ballots = new Set([me]);
  flush();
  armElection();
  for (const peer of peers) {
    send(peer, {
      type: 'RequestVote',
      term: currentTerm,
      candidateId: me,
      lastLogIndex: tailIndex(),
      lastLogTerm: log[tailIndex()].term,
    });
  }
}

function handleVote(from, message) {
  const tailTerm = log[tailIndex()].term;
  const upToDate = message.lastLogTerm > tailTerm ||
    (message.lastLogTerm === tailTerm && message.lastLogIndex >= tailIndex());
  const voteGranted = message.term === currentTerm && upToDate &&
    (votedFor === null || votedFor === message.candidateId);
  if (voteGranted) {
    if (votedFor === null) {
      votedFor = message.candidateId;
      flush();
    }
    armElection();
  }
  send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted });
}

function handleVoteReply(from, reply, request) {
  if (role !== 'candidate' || request.term !== currentTerm || !reply.voteGranted) return;
  ballots.add(from);
  if (ballots.size >= QUORUM) takeOffice();
}

function takeOffice() {
  role = 'leader';
  matchIndex = {};
  nextIndex = {};
  probing = {};
  for (const peer of peers) {
    matchIndex[peer] = 0;
    nextIndex[peer] = log.length;
    probing[peer] = false;
  }
  setTimer('heartbeat', HEARTBEAT_MS);
  propose(null);
}

// Replication: leader

// Sending before our own write is safe: the term is already durable, so after a
// crash we never lead it again, and only durableIndex counts towards a quorum.
function propose(command) {
  log.push({ term: currentTerm, command });
  for (const peer of peers) stream(peer);
  flush();
}

function sendBatch(peer, limit) {
  const first = nextIndex[peer];
  const entries = log.slice(first, first + limit);
  if (!probing[peer]) nextIndex[peer] = first + entries.length;
  send(peer, {
    type: 'AppendEntries',
    term: currentTerm,
    leaderId: me,
    prevLogIndex: first - 1,
    prevLogTerm: log[first - 1].term,
    entries,
    leaderCommit: commitIndex,
  });
}

function windowOpen(peer) {
  return nextIndex[peer] - 1 - matchIndex[peer] < WINDOW_SIZE;
}

function stream(peer) {
  while (!probing[peer] && nextIndex[peer] <= tailIndex() && windowOpen(peer)) {
    sendBatch(peer, BATCH_SIZE);
  }
}

// Heartbeats also repeat lost probes and expose holes in the pipeline.
function heartbeat() {
  for (const peer of peers) {
    sendBatch(peer, probing[peer] || windowOpen(peer) ? BATCH_SIZE : 0);
  }
  setTimer('heartbeat', HEARTBEAT_MS);
}

function resumePoint(reply, request) {
  if (reply.conflictTerm !== null) {
    for (let i = request.prevLogIndex; i > 0 && log[i].term >= reply.conflictTerm; i--) {
      if (log[i].term === reply.conflictTerm) return i + 1;
    }
  }
  return reply.conflictIndex;
}

function handleAppendReply(from, reply, request) {
  if (role !== 'leader' || request.term !== currentTerm) return;

  if (reply.success) {
    const acked = request.prevLogIndex + request.entries.length;
    matchIndex[from] = Math.max(matchIndex[from], acked);
    if (matchIndex[from] >= nextIndex[from] - 1) {
      nextIndex[from] = matchIndex[from] + 1;
      probing[from] = false;
    }
    advanceCommit();
    stream(from);
    return;
  }

  // Ignore rejections that an acknowledgement or a newer probe has superseded.
  if (request.prevLogIndex <= matchIndex[from]) return;
  if (probing[from] && request.prevLogIndex !== nextIndex[from] - 1) return;
  const hint = Math.min(resumePoint(reply, request), request.prevLogIndex, nextIndex[from]);
  nextIndex[from] = Math.max(matchIndex[from] + 1, hint);
  probing[from] = true;
  sendBatch(from, BATCH_SIZE);
}

function advanceCommit() {
  const stored = peers.map((peer) => matchIndex[peer]).concat(durableIndex);
  const index = stored.sort((a, b) => b - a)[QUORUM - 1];
  if (index > commitIndex && log[index].term === currentTerm) commitThrough(index);
}

// Replication: follower

function rejectAppend(to, conflictTerm, conflictIndex) {
  send(to, { type: 'AppendEntriesReply', term: currentTerm, success: false, conflictTerm, conflictIndex });
}

function handleAppend(from, message) {
  if (message.term < currentTerm) return rejectAppend(from, null, log.length);
  role = 'follower';
  armElection();

  const prev = message.prevLogIndex;
  if (prev > tailIndex()) return rejectAppend(from, null, log.length);
  if (log[prev].term !== message.prevLogTerm) {
    let first = prev;
    while (first > 1 && log[first - 1].term === log[prev].term) first--;
    return rejectAppend(from, log[prev].term, first);
  }

  // Truncate only on a real conflict: a late request must not shorten the log.
  let index = prev;
  let changed = false;
  for (const entry of message.entries) {
    index += 1;
    if (index <= tailIndex() && log[index].term === entry.term) continue;
    log.length = index;
    log.push(entry);
    changed = true;
  }
  if (changed) flush();
  send(from, { type: 'AppendEntriesReply', term: currentTerm, success: true });
  commitThrough(Math.min(message.leaderCommit, index));
}

// State machine

function commitThrough(index) {
  commitIndex = Math.max(commitIndex, index);
  while (appliedIndex < commitIndex) {
    appliedIndex += 1;
    const { term, command } = log[appliedIndex];
    const result = apply(appliedIndex, command);
    const ours = waiting.get(appliedIndex) === term;
    waiting.delete(appliedIndex);
    if (ours) send(command.client, { id: command.id, result });
  }
}

// Entry points

function onTimeout(name) {
  if (name === 'election' && role !== 'leader') campaign();
  else if (name === 'heartbeat' && role === 'leader') heartbeat();
}

function onMessage(from, message, request) {
  if (message.term > currentTerm) adoptTerm(message.term);
  switch (message.type) {
    case 'RequestVote': handleVote(from, message); break;
    case 'RequestVoteReply': handleVoteReply(from, message, request); break;
    case 'AppendEntries': handleAppend(from, message); break;
    case 'AppendEntriesReply': handleAppendReply(from, message, request); break;
  }
}

function onCommand(command) {
  if (role !== 'leader') return false;
  waiting.set(log.length, currentTerm);
  propose(command);
  return true;
}

armElection();
