/** For each repair, answers that are tempting and wrong. Each takes the place of the wrong line. */
// prettier-ignore
export const wrongRepairs: Readonly<Record<string, readonly string[]>> = {
  'nobody-wins': ["setTimer('election', 300)", "setTimer('election', 150 + Math.random())", "setTimer('election', Math.random() * 50)"],
  'a-generous-voter': ['const isFree = votedFor === null || votedFor === me', 'const isFree = votedFor === null || votedFor !== from', 'const isFree = votedFor === from'],
  'an-easy-victory': ['const majority = Math.floor(peers.length / 2) + 1', 'const majority = Math.ceil((peers.length + 1) / 2) + 1', 'const majority = peers.length'],
  'a-surprise-win': ["if (role !== 'candidate' || request.term > currentTerm) return", "if (role !== 'candidate' || reply.term !== request.term) return", "if (role !== 'candidate' && request.term !== currentTerm) return"],
  'the-old-leader-returns': ['if (term <= currentTerm) return reply(false)', 'if (term < currentTerm) reply(false)', "if (role === 'leader') return reply(false)"],
  'the-wrong-winner': ['const isUpToDate = lastLogTerm >= log.at(-1).term', 'const isUpToDate = lastLogTerm >= log.at(-1).term && lastLogIndex >= log.length - 1', 'const isUpToDate = lastLogTerm > log.at(-1).term || lastLogIndex >= log.length - 1'],
  'a-follower-agrees-too-much': ['if (prevLogIndex >= log.length || log[prevLogIndex].term < prevLogTerm) return reply(false)', 'if (prevLogIndex !== log.length - 1) return reply(false)', 'if (log.at(-1).term !== prevLogTerm) return reply(false)'],
  'left-behind': ['nextIndex[from] -= 1', 'nextIndex[from] = request.prevLogIndex - 1', 'nextIndex[from] = log.length - 1'],
  'the-vanishing-entry': ['if (index < log.length && log[index].term < entry.term) log.length = index', 'if (index < log.length && log[index].term !== term) log.length = index', 'if (index < log.length) log[index] = entry', 'if (index < log.length && log[index] !== entry) log.length = index'],
  'an-optimistic-leader': ['matchIndex[from] += request.entries.length', 'matchIndex[from] = nextIndex[from] - 1 + request.entries.length', 'matchIndex[from] = request.prevLogIndex'],
  'a-follower-runs-ahead': ['commitUpTo(Math.min(leaderCommit, log.length - 1))', 'commitUpTo(prevLogIndex + entries.length)', 'if (leaderCommit < log.length) commitUpTo(leaderCommit)'],
  'committed-but-not-safe': ['if (copies > majority) commitUpTo(index)', 'if (copies >= majority && log.at(-1).term === currentTerm) commitUpTo(index)', 'if (copies >= majority && log[index].term >= currentTerm - 1) commitUpTo(index)'],
  'a-broken-promise': ["if (asked && role === 'leader') send(asked.client, { id: asked.id, result })", 'if (asked?.type === command.type) send(asked.client, { id: asked.id, result })', 'if (asked && log[lastApplied].term === currentTerm) send(asked.client, { id: asked.id, result })'],
  'a-fresh-start': ['if (saved) ({ votedFor, log } = saved)', 'if (saved) ({ currentTerm, votedFor } = saved)', ''],
  'an-empty-promise': ['if (entries.length === 1) save()', 'if (leaderCommit > commitIndex) save()', 'if (entries.length > 1 || prevLogIndex === 0) save()'],
  'old-news': ['if (reply.term === currentTerm) read.confirmedBy.add(from)', 'if (request.round >= read.round - 1) read.confirmedBy.add(from)', 'if (matchIndex[from] >= commitIndex) read.confirmedBy.add(from)'],
  'a-second-chance': ['', 'if (votedFor !== null) setVote(null)', 'votedFor = null; save()'],
  'an-entry-from-nowhere': ["if (role === 'follower' || commands.length === 0) return", 'if (votedFor !== me || commands.length === 0) return', "if (role !== 'leader' && commands.length === 0) return"],
}
