'use strict';

// ---- Steps: a transition is a pure function state -> { state, effects } ----

const step = (state, ...effects) => ({ state, effects });
const amend = (changes) => (s) => step({ ...s, ...changes });
const emit = (...effects) => (s) => step(s, ...effects);
const when = (holds, transition) => (s) => (holds(s) ? transition(s) : step(s));
const chain = (...transitions) => (s) =>
  transitions.reduce((before, transition) => {
    const after = transition(before.state);
    return { state: after.state, effects: [...before.effects, ...after.effects] };
  }, step(s));

const post = (to, message) => ({ kind: 'post', to, message });
const alarm = (name, base, spread) => ({ kind: 'alarm', name, base, spread });
const ELECTION_ALARM = alarm('election', 150, 150);
const HEARTBEAT_ALARM = alarm('heartbeat', 50, 0);

// ---- Queries ----

const tip = (entries) => entries.length - 1;
const tipTerm = (entries) => entries[tip(entries)].term;
const quorum = (s) => Math.floor((s.others.length + 1) / 2) + 1;
const leading = (s) => s.role === 'leader';
const tabulate = (ids, value) => Object.fromEntries(ids.map((id) => [id, value]));

// Returns the very same log when it already holds all the entries.
const graft = (entries, prev, incoming) => {
  const fresh = incoming.findIndex((e, i) => entries[prev + 1 + i]?.term !== e.term);
  return fresh < 0
    ? entries
    : Object.freeze([...entries.slice(0, prev + 1 + fresh), ...incoming.slice(fresh)]);
};

// Where a leader should try next after a mismatch at prev.
const retryPoint = (entries, prev) =>
  prev > tip(entries) ? entries.length : entries.findIndex((e) => e.term === entries[prev].term);

const boot = (self, others, disk) => ({
  self,
  others,
  role: 'follower',
  term: disk ? disk.currentTerm : 0,
  vote: disk ? disk.votedFor : null,
  log: Object.freeze(disk ? [...disk.log] : [{ term: 0 }]),
  commit: 0,
  ballots: [],
  next: tabulate(others, 1),
  match: tabulate(others, 0),
  owed: [], // { index, term } of commands accepted here and not yet applied
});

// ---- Commitment and replication ----

const commitThrough = (index) => (s) =>
  index <= s.commit
    ? step(s)
    : {
        state: { ...s, commit: index, owed: s.owed.filter((o) => o.index > index) },
        effects: s.log.slice(s.commit + 1, index + 1).map((entry, i) => ({
          kind: 'execute',
          index: s.commit + 1 + i,
          command: entry.command,
          answer: s.owed.some((o) => o.index === s.commit + 1 + i && o.term === entry.term),
        })),
      };

const commitAgreed = (s) => {
  const agreed = [tip(s.log), ...s.others.map((id) => s.match[id])]
    .sort((a, b) => b - a)[quorum(s) - 1];
  return s.log[agreed].term === s.term ? commitThrough(agreed)(s) : step(s);
};

const replicateTo = (id) => (s) =>
  step(s, post(id, {
    type: 'AppendEntries',
    term: s.term,
    leaderId: s.self,
    prevLogIndex: s.next[id] - 1,
    prevLogTerm: s.log[s.next[id] - 1].term,
    entries: s.log.slice(s.next[id]),
    leaderCommit: s.commit,
  }));

const replicate = (s) => chain(...s.others.map(replicateTo))(s);
const pulse = chain(replicate, emit(HEARTBEAT_ALARM));
const extend = (command) => (s) =>
  step({ ...s, log: Object.freeze([...s.log, { term: s.term, command }]) });
const oweAnswer = (s) => step({ ...s, owed: [...s.owed, { index: tip(s.log), term: s.term }] });
const propose = (command) => chain(extend(command), oweAnswer, replicate);

// ---- Elections ----

const campaign = (s) =>
  step(
    { ...s, role: 'candidate', term: s.term + 1, vote: s.self, ballots: [s.self] },
    ELECTION_ALARM,
    ...s.others.map((id) => post(id, {
      type: 'RequestVote',
      term: s.term + 1,
      candidateId: s.self,
      lastLogIndex: tip(s.log),
      lastLogTerm: tipTerm(s.log),
    })),
  );

const takeOffice = (s) =>
  chain(
    amend({ role: 'leader', next: tabulate(s.others, s.log.length), match: tabulate(s.others, 0) }),
    extend(null),
    pulse,
  )(s);

const adoptTerm = (term) => (s) =>
  term <= s.term
    ? step(s)
    : step({ ...s, role: 'follower', term, vote: null }, ...(leading(s) ? [ELECTION_ALARM] : []));

// ---- Events ----

// Each of these sees only messages of the current term.
const reactions = {
  RequestVote: (from, m) => (s) => {
    const upToDate = m.lastLogTerm > tipTerm(s.log) ||
      (m.lastLogTerm === tipTerm(s.log) && m.lastLogIndex >= tip(s.log));
    const voteGranted = upToDate && (s.vote === null || s.vote === m.candidateId);
    const reply = post(from, { type: 'RequestVoteReply', term: s.term, voteGranted });
    return voteGranted ? step({ ...s, vote: m.candidateId }, ELECTION_ALARM, reply) : step(s, reply);
  },

  RequestVoteReply: (from, m) =>
    when(
      (s) => s.role === 'candidate' && m.voteGranted && !s.ballots.includes(from),
      chain(
        (s) => step({ ...s, ballots: [...s.ballots, from] }),
        when((s) => s.ballots.length >= quorum(s), takeOffice),
      ),
    ),

  AppendEntries: (from, m) => (s) => {
    const reply = (fields) => emit(post(from, { type: 'AppendEntriesReply', term: s.term, ...fields }));
    const through = m.prevLogIndex + m.entries.length;
    return chain(
      amend({ role: 'follower' }),
      emit(ELECTION_ALARM),
      s.log[m.prevLogIndex]?.term === m.prevLogTerm
        ? chain(
            amend({ log: graft(s.log, m.prevLogIndex, m.entries) }),
            reply({ success: true, through }),
            commitThrough(Math.min(m.leaderCommit, through)),
          )
        : reply({ success: false, retryAt: retryPoint(s.log, m.prevLogIndex) }),
    )(s);
  },

  AppendEntriesReply: (from, m) =>
    when(leading, (s) => {
      if (m.success) {
        const held = Math.max(s.match[from], m.through);
        return commitAgreed({
          ...s,
          match: { ...s.match, [from]: held },
          next: { ...s.next, [from]: Math.max(s.next[from], held + 1) },
        });
      }
      const retry = Math.max(s.match[from] + 1, m.retryAt);
      return retry < s.next[from]
        ? replicateTo(from)({ ...s, next: { ...s.next, [from]: retry } })
        : step(s);
    }),
};

// Older terms are dropped silently. This stays live because a server that is
// ahead either leads or times out, and both broadcast its term. It also means
// that a reply always bears the term of the request it answers.
const receive = (from, m) =>
  when(
    (s) => m.term >= s.term && m.type in reactions,
    (s) => chain(adoptTerm(m.term), reactions[m.type](from, m))(s),
  );

const expire = (name) =>
  name === 'heartbeat' ? when(leading, pulse) : when((s) => !leading(s), campaign);

// Puts one write ahead of all other effects whenever durable state changed.
const durably = (transition) => (s) => {
  const { state, effects } = transition(s);
  if (state.term === s.term && state.vote === s.vote && state.log === s.log) return { state, effects };
  const record = { currentTerm: state.term, votedFor: state.vote, log: state.log };
  return { state, effects: [{ kind: 'store', record }, ...effects] };
};

// ---- The shell: the only impure part ----

var role, currentTerm, votedFor, log, commitIndex, matchIndex;
let present = boot(me, peers, saved);

const performers = {
  store: (e) => persist(e.record),
  post: (e) => send(e.to, e.message),
  alarm: (e) => setTimer(e.name, e.base + Math.floor(Math.random() * e.spread)),
  execute: (e) => {
    const result = apply(e.index, e.command);
    if (e.answer) send(e.command.client, { id: e.command.id, result });
  },
};

function drive(transition) {
  const { state, effects } = durably(transition)(present);
  present = state;
  ({ role, term: currentTerm, vote: votedFor, log, commit: commitIndex, match: matchIndex } = state);
  effects.forEach((e) => performers[e.kind](e));
}

function onTimeout(name) {
  drive(expire(name));
}

function onMessage(from, message) {
  drive(receive(from, message));
}

function onCommand(command) {
  if (!leading(present)) return false;
  drive(propose(command));
  return true;
}

drive(emit(ELECTION_ALARM));
