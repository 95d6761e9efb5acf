'use strict';

// Raft driven by one periodic tick, with one class per role.

const TICK_MS = 15;
const BEAT_TICKS = 3;
const MIN_ELECTION_TICKS = 10;
const MAX_ELECTION_TICKS = 20;
const MAJORITY = Math.floor((peers.length + 1) / 2) + 1;

var role = 'follower';
var currentTerm = saved ? saved.currentTerm : 0;
var votedFor = saved ? saved.votedFor : null;
var log = saved ? saved.log.slice() : [{ term: 0 }];
var commitIndex = 0;
var matchIndex = {};

let appliedIndex = 0;
let acting = null; // the object for the current role
let quietTicks = 0; // ticks since the election clock was restarted
let patience = 0; // ticks after which the election clock runs out
const owedAnswers = new Map(); // index -> term of a command accepted here

function store() {
  persist({ currentTerm, votedFor, log });
}

function tailIndex() {
  return log.length - 1;
}

function restartElectionClock() {
  quietTicks = 0;
  patience = MIN_ELECTION_TICKS +
    Math.floor(Math.random() * (MAX_ELECTION_TICKS - MIN_ELECTION_TICKS + 1));
}

function become(Kind) {
  acting = new Kind();
  role = acting.name;
  acting.enter();
}

function commitThrough(index) {
  if (index > commitIndex) commitIndex = index;
  while (appliedIndex < commitIndex) {
    appliedIndex += 1;
    const { term, command } = log[appliedIndex];
    const result = apply(appliedIndex, command);
    const owed = owedAnswers.get(appliedIndex) === term;
    owedAnswers.delete(appliedIndex);
    if (owed) send(command.client, { id: command.id, result });
  }
}

// Defaults. Role handlers see only messages of the current term.
class BaseRole {
  enter() {}

  tick() {
    quietTicks += 1;
    if (quietTicks >= patience) become(CandidateRole);
  }

  voteRequested(from) {
    send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted: false });
  }

  voteAnswered() {}

  appendRequested(from) {
    send(from, { type: 'AppendEntriesReply', term: currentTerm, success: false });
  }

  appendAnswered() {}

  submit() {
    return false;
  }
}

class FollowerRole extends BaseRole {
  get name() { return 'follower'; }

  voteRequested(from, message) {
    const tailTerm = log[tailIndex()].term;
    const upToDate = message.lastLogTerm > tailTerm ||
      (message.lastLogTerm === tailTerm && message.lastLogIndex >= tailIndex());
    const voteGranted = upToDate && (votedFor === null || votedFor === message.candidateId);
    if (voteGranted) {
      votedFor = message.candidateId;
      store();
      restartElectionClock();
    }
    send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted });
  }

  appendRequested(from, message) {
    restartElectionClock();
    const prev = message.prevLogIndex;
    if (prev > tailIndex() || log[prev].term !== message.prevLogTerm) {
      let retryFrom = Math.min(prev, log.length);
      if (prev <= tailIndex()) {
        // Skip back over the whole conflicting term.
        while (retryFrom > commitIndex + 1 && log[retryFrom - 1].term === log[prev].term) {
          retryFrom -= 1;
        }
      }
      send(from, { type: 'AppendEntriesReply', term: currentTerm, success: false, retryFrom });
      return;
    }

    let matched = prev;
    let changed = false;
    for (const entry of message.entries) {
      matched += 1;
      if (matched < log.length && log[matched].term === entry.term) continue;
      log.length = matched;
      log.push(entry);
      changed = true;
    }
    if (changed) store();
    commitThrough(Math.min(message.leaderCommit, matched));
    send(from, { type: 'AppendEntriesReply', term: currentTerm, success: true, matched });
  }
}

class CandidateRole extends BaseRole {
  get name() { return 'candidate'; }

  enter() {
    currentTerm += 1;
    votedFor = me;
    store();
    restartElectionClock();
    this.supporters = new Set([me]);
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

  voteAnswered(from, message) {
    if (!message.voteGranted) return;
    this.supporters.add(from);
    if (this.supporters.size >= MAJORITY) become(LeaderRole);
  }

  appendRequested(from, message) {
    become(FollowerRole);
    acting.appendRequested(from, message);
  }
}

class LeaderRole extends BaseRole {
  get name() { return 'leader'; }

  enter() {
    this.nextIndex = {};
    this.silence = {}; // ticks since each peer last answered
    matchIndex = {};
    for (const peer of peers) {
      this.nextIndex[peer] = log.length;
      this.silence[peer] = 0;
      matchIndex[peer] = 0;
    }
    // A no-op lets entries of earlier terms commit.
    log.push({ term: currentTerm, command: null });
    store();
    this.beat();
  }

  tick() {
    let inTouch = 1;
    for (const peer of peers) {
      this.silence[peer] += 1;
      if (this.silence[peer] < MAX_ELECTION_TICKS) inTouch += 1;
    }
    if (inTouch < MAJORITY) {
      this.leave();
      return;
    }
    this.sinceBeat += 1;
    if (this.sinceBeat >= BEAT_TICKS) this.beat();
  }

  leave() {
    restartElectionClock();
    become(FollowerRole);
  }

  beat() {
    this.sinceBeat = 0;
    for (const peer of peers) this.replicate(peer);
  }

  replicate(peer) {
    const next = this.nextIndex[peer];
    send(peer, {
      type: 'AppendEntries',
      term: currentTerm,
      leaderId: me,
      prevLogIndex: next - 1,
      prevLogTerm: log[next - 1].term,
      entries: log.slice(next),
      leaderCommit: commitIndex,
    });
  }

  appendAnswered(from, message) {
    this.silence[from] = 0;
    if (message.success) {
      matchIndex[from] = Math.max(matchIndex[from], message.matched);
      this.nextIndex[from] = Math.max(this.nextIndex[from], matchIndex[from] + 1);
      const held = [tailIndex(), ...peers.map((peer) => matchIndex[peer])].sort((a, b) => b - a);
      const agreed = held[MAJORITY - 1];
      if (log[agreed].term === currentTerm) commitThrough(agreed);
    } else if (typeof message.retryFrom === 'number') {
      // A refusal without retryFrom answers a request of an earlier term.
      this.nextIndex[from] =
        Math.max(matchIndex[from] + 1, Math.min(this.nextIndex[from], message.retryFrom));
    }
  }

  submit(command) {
    log.push({ term: currentTerm, command });
    store();
    owedAnswers.set(tailIndex(), currentTerm);
    return true; // it goes out with the next heartbeat
  }
}

function onTimeout(name) {
  if (name !== 'heartbeat') return;
  setTimer('heartbeat', TICK_MS);
  acting.tick();
}

function onMessage(from, message) {
  if (message.term > currentTerm) {
    if (role === 'leader') acting.leave();
    else become(FollowerRole);
    currentTerm = message.term;
    votedFor = null;
    store();
  }
  // The defaults refuse stale requests and ignore stale replies.
  const handler = message.term < currentTerm ? BaseRole.prototype : acting;
  switch (message.type) {
    case 'RequestVote': handler.voteRequested(from, message); break;
    case 'RequestVoteReply': handler.voteAnswered(from, message); break;
    case 'AppendEntries': handler.appendRequested(from, message); break;
    case 'AppendEntriesReply': handler.appendAnswered(from, message); break;
  }
}

function onCommand(command) {
  return acting.submit(command);
}

restartElectionClock();
become(FollowerRole);
setTimer('heartbeat', TICK_MS);
