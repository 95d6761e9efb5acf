'use strict';
// Raft, following Figure 2 of the paper.

// Persistent state on all servers.
var currentTerm = saved ? saved.currentTerm : 0;
var votedFor = saved ? saved.votedFor : null;
var log = saved ? saved.log.slice() : [{ term: 0 }];

// Volatile state on all servers.
var role = 'follower';
var commitIndex = 0;
var lastApplied = 0;

// Volatile state on candidates and leaders.
var supporters = new Set();
var nextIndex = {};
var matchIndex = {};

// Ids of the commands this server accepted and has yet to answer, by log index.
var owedAnswers = new Map();

var MAJORITY = Math.floor((peers.length + 1) / 2) + 1;

function endOfLog() {
  return log.length - 1;
}

function writeStableState() {
  persist({ currentTerm: currentTerm, votedFor: votedFor, log: log });
}

function restartElectionTimer() {
  setTimer('election', 150 + Math.floor(Math.random() * 150));
}

// Rules for all servers.

function adoptTerm(term) {
  if (role === 'leader') restartElectionTimer();
  role = 'follower';
  currentTerm = term;
  votedFor = null;
  writeStableState();
}

function applyCommitted() {
  while (commitIndex > lastApplied) {
    lastApplied += 1;
    const command = log[lastApplied].command;
    const result = apply(lastApplied, command);
    if (command && owedAnswers.has(lastApplied) && owedAnswers.get(lastApplied) === command.id) {
      send(command.client, { id: command.id, result: result });
    }
    owedAnswers.delete(lastApplied);
  }
}

// RequestVote, receiver.

function answerRequestVote(from, args) {
  const myLastTerm = log[endOfLog()].term;
  const upToDate = args.lastLogTerm > myLastTerm ||
    (args.lastLogTerm === myLastTerm && args.lastLogIndex >= endOfLog());
  const voteGranted = args.term === currentTerm &&
    (votedFor === null || votedFor === args.candidateId) && upToDate;
  if (voteGranted) {
    votedFor = args.candidateId;
    writeStableState();
    restartElectionTimer();
  }
  send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted: voteGranted });
}

// AppendEntries, receiver.

function answerAppendEntries(from, args) {
  const reply = (success) =>
    send(from, { type: 'AppendEntriesReply', term: currentTerm, success: success });

  // 1. Refuse an earlier term.
  if (args.term < currentTerm) return reply(false);
  role = 'follower';
  restartElectionTimer();

  // 2. Refuse unless the previous entry matches.
  if (args.prevLogIndex > endOfLog() || log[args.prevLogIndex].term !== args.prevLogTerm) {
    return reply(false);
  }

  // 3 and 4. Delete from the first conflict on; append what is new.
  let changed = false;
  args.entries.forEach((entry, offset) => {
    const index = args.prevLogIndex + 1 + offset;
    if (index <= endOfLog() && log[index].term !== entry.term) log.length = index;
    if (index > endOfLog()) {
      log.push(entry);
      changed = true;
    }
  });
  if (changed) writeStableState();

  // 5. Learn of commits; commitIndex never decreases.
  const lastNewEntry = args.prevLogIndex + args.entries.length;
  commitIndex = Math.max(commitIndex, Math.min(args.leaderCommit, lastNewEntry));
  applyCommitted();
  reply(true);
}

// Candidates.

function standForElection() {
  role = 'candidate';
  currentTerm += 1;
  votedFor = me;
  supporters = new Set([me]);
  writeStableState();
  restartElectionTimer();
  for (const peer of peers) {
    send(peer, {
      type: 'RequestVote',
      term: currentTerm,
      candidateId: me,
      lastLogIndex: endOfLog(),
      lastLogTerm: log[endOfLog()].term,
    });
  }
}

function countVote(from, reply, request) {
  if (role !== 'candidate' || request.term !== currentTerm || !reply.voteGranted) return;
  supporters.add(from);
  if (supporters.size >= MAJORITY) takeOffice();
}

// Leaders.

function takeOffice() {
  role = 'leader';
  nextIndex = {};
  matchIndex = {};
  for (const peer of peers) {
    nextIndex[peer] = endOfLog() + 1;
    matchIndex[peer] = 0;
  }
  replicateToAll();
}

function replicateTo(peer) {
  const previous = nextIndex[peer] - 1;
  send(peer, {
    type: 'AppendEntries',
    term: currentTerm,
    leaderId: me,
    prevLogIndex: previous,
    prevLogTerm: log[previous].term,
    entries: log.slice(previous + 1),
    leaderCommit: commitIndex,
  });
}

function replicateToAll() {
  for (const peer of peers) replicateTo(peer);
  setTimer('heartbeat', 50);
}

function noteAppendResult(from, reply, request) {
  if (role !== 'leader' || request.term !== currentTerm) return;
  if (reply.success) {
    matchIndex[from] = Math.max(matchIndex[from], request.prevLogIndex + request.entries.length);
    nextIndex[from] = Math.max(nextIndex[from], matchIndex[from] + 1);
    advanceCommitIndex();
  } else if (request.prevLogIndex === nextIndex[from] - 1 && request.prevLogIndex > matchIndex[from]) {
    // Late or repeated refusals are ignored.
    nextIndex[from] -= 1;
    replicateTo(from);
  }
}

function advanceCommitIndex() {
  for (let n = endOfLog(); n > commitIndex; n--) {
    const copies = 1 + peers.filter((peer) => matchIndex[peer] >= n).length;
    if (copies >= MAJORITY && log[n].term === currentTerm) {
      commitIndex = n;
      break;
    }
  }
  applyCommitted();
}

// Entry points.

function onTimeout(name) {
  if (name === 'election' && role !== 'leader') standForElection();
  else if (name === 'heartbeat' && role === 'leader') replicateToAll();
}

function onMessage(from, message, request) {
  if (message.term > currentTerm) adoptTerm(message.term);
  switch (message.type) {
    case 'RequestVote': answerRequestVote(from, message); break;
    case 'RequestVoteReply': countVote(from, message, request); break;
    case 'AppendEntries': answerAppendEntries(from, message); break;
    case 'AppendEntriesReply': noteAppendResult(from, message, request); break;
  }
}

function onCommand(command) {
  if (role !== 'leader') return false;
  log.push({ term: currentTerm, command: command });
  writeStableState();
  owedAnswers.set(endOfLog(), command.id);
  replicateToAll();
  return true;
}

restartElectionTimer();
