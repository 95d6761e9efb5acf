'use strict';
// Minimal Raft: every AppendEntries carries the whole log, so there is no nextIndex and no backtracking.
let { currentTerm, votedFor, log } = saved || { currentTerm: 0, votedFor: null, log: [{ term: 0 }] };
let role = 'follower', commitIndex = 0, matchIndex = {}, voters = new Set();
const everyone = [me, ...peers], quorum = (everyone.length >> 1) + 1, owed = new Set();

const save = () => persist({ currentTerm, votedFor, log });
const snooze = () => setTimer('election', 200 + Math.random() * 200);
const top = () => log.length - 1;
const ticket = command => JSON.stringify([command.client, command.id]);

function broadcast() {
  for (const peer of peers) send(peer, { type: 'AppendEntries', term: currentTerm, leaderId: me,
    prevLogIndex: 0, prevLogTerm: 0, entries: log.slice(1), leaderCommit: commitIndex });
  setTimer('heartbeat', 50);
}

function propose(command) {
  log.push({ term: currentTerm, command });
  save();
  matchIndex[me] = top();
  broadcast();
}

function commitThrough(index) {
  while (commitIndex < index) {
    const { command } = log[++commitIndex], result = apply(commitIndex, command);
    if (command && owed.delete(ticket(command))) send(command.client, { id: command.id, result });
  }
}

function onCommand(command) {
  if (role !== 'leader') return false;
  owed.add(ticket(command));
  propose(command);
  return true;
}

function onTimeout(name) {
  if (name === 'election') snooze(); // always armed, so a deposed leader has one running
  if (name === 'heartbeat' && role === 'leader') broadcast();
  if (name === 'heartbeat' || role === 'leader') return;
  role = 'candidate'; currentTerm++; votedFor = me; voters = new Set([me]);
  save();
  for (const peer of peers) send(peer, { type: 'RequestVote', term: currentTerm, candidateId: me,
    lastLogIndex: top(), lastLogTerm: log[top()].term });
}

function onMessage(from, m, request) {
  if (m.term > currentTerm) { role = 'follower'; currentTerm = m.term; votedFor = null; save(); }
  const current = m.term === currentTerm;
  if (m.type === 'RequestVote') {
    const upToDate = (m.lastLogTerm - log[top()].term || m.lastLogIndex - top()) >= 0;
    const voteGranted = current && upToDate && (votedFor === null || votedFor === from);
    if (voteGranted) { votedFor = from; save(); snooze(); }
    send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted });
  } else if (m.type === 'AppendEntries') {
    if (current) {
      role = 'follower';
      snooze();
      // Log Matching: if we hold the message's last entry we hold them all, and must not shrink.
      const theirs = [log[0], ...m.entries], end = m.entries.length;
      if (end > top() || log[end].term !== theirs[end].term) { log = theirs; save(); }
      commitThrough(Math.min(m.leaderCommit, end));
    }
    send(from, { type: 'AppendEntriesReply', term: currentTerm, success: current });
  } else if (current && m.voteGranted && role === 'candidate' && voters.add(from).size >= quorum) {
    role = 'leader';
    matchIndex = Object.fromEntries(everyone.map(id => [id, 0]));
    propose(null); // a no-op, so that entries of earlier terms commit
  } else if (current && m.success && role === 'leader') { // a yes always bears its request's term
    matchIndex[from] = Math.max(matchIndex[from], request.entries.length);
    const median = Object.values(matchIndex).sort((a, b) => b - a)[quorum - 1];
    if (log[median].term === currentTerm) commitThrough(median);
  }
}

snooze();
