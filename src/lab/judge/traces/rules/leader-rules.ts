import { type Assumption, wholeAndInOrder } from '../../../../core/lib/assumptions'
import { cite, entryName, label, logEnding } from './citations'
import { endOf, type LeaderMessage } from './delivery'
import { checkElected } from './election-rules'
import {
  addHolding,
  type Knowledge,
  type KnownEntry,
  type Leader,
  maxTermsBack,
  type Position,
  put,
  type Sighting,
} from './knowledge'
import { checkLimit, type MessageOf, type Sent, type TraceEntry } from '../trace'
import { compareCommands } from './commands'

/** A server sends what only a leader may send. */
export function checkLeader(
  run: Knowledge,
  sent: Sent,
  message: LeaderMessage,
  entries: readonly TraceEntry[],
): void {
  const { src: node, line } = sent
  const { term } = message
  // With neither a position nor a commit index, it may be any server's sign of life.
  if (message.kind === 'Heartbeat' && message.leaderCommit === null) return
  const positions = positionsIn(message, entries, line)
  if (message.kind === 'AppendEntries') {
    const flaw = flawOf(run, term, positions)
    if (flaw !== null)
      return run.report.accuse(
        'malformed',
        `${label(node)} sends ${flaw.text}`,
        [],
        flaw.index,
        flaw.needs,
      )
    learnIndexing(run, message)
  }
  const server = run.server(node)
  if (!run.leaders.has(term)) checkElected(run, server, term, line)
  const leader =
    run.leaders.get(term) ??
    put(run.leaders, term, {
      node,
      term,
      line,
      log: new Map(),
      placeholders: new Map(),
      last: null,
      hasAppended: false,
    })
  if (leader.node !== node)
    return run.report.accuse(
      'two-leaders',
      `${label(node)} leads term ${term}, which ${label(leader.node)} leads too`,
      [cite(leader.line, leader.node, `sends as the leader of term ${term}`)],
      null,
      // A reply may repeat a heartbeat or a snapshot, and looks like one if its request is missing.
      message.kind === 'AppendEntries' && leader.hasAppended ? [] : ['no-missing-lines'],
    )
  leader.hasAppended ||= message.kind === 'AppendEntries'
  const fitsLog = positions.map((position) => addToLog(run, leader, position))
  checkHasCommitted(run, leader, positions)
  // A position that the leader has misnamed must not count against a follower that refuses it.
  for (const [at, position] of positions.entries())
    if (run.isEntry(position) && fitsLog[at])
      checkEntry(run, node, position, entries[at - 1], positions[at - 1])
  if (leader.last !== null) addHolding(server, leader.last, term, null)
  if (message.kind === 'InstallSnapshot') run.compacts = run.hasSnapshots = true
  else if (message.leaderCommit !== null) checkCommit(run, leader, message.leaderCommit, line)
  // Where majorities are unknown, the leader may have committed and compacted all that it has.
  if (run.majority === null) server.commitBound = Math.max(server.commitBound, endOf(message) + 1)
}

/** What makes the terms in a request impossible for any log, or null. */
function flawOf(
  run: Knowledge,
  term: number,
  positions: readonly Position[],
): { readonly text: string; readonly index: number; readonly needs: readonly Assumption[] } | null {
  const hasTermZero = term === 0 || run.leaders.has(0)
  let before = 0
  for (const [at, position] of positions.entries()) {
    const flaw = (text: string, ...needs: Assumption[]) => ({ text, index: position.index, needs })
    if (at === 0 && position.index <= (run.origin ?? -1)) continue
    if (position.term > term) return flaw(`${entryName(position)} in a message of term ${term}`)
    if (position.term < before)
      return flaw(`${entryName(position)} after an entry of term ${before}`)
    const mayBeInitial = position.index <= Math.max(1, run.base)
    if (position.term === 0 && !mayBeInitial && !hasTermZero)
      return flaw(
        `${at === 0 ? 'a prevLogTerm' : 'a term'} below 1 for index ${position.index}, which no entry can have`,
        // A missing line may show a leader of term 0.
        'no-missing-lines',
      )
    before = position.term
  }
  return null
}

/** A request that begins before the first entry shows where the author's indexes start. */
function learnIndexing(run: Knowledge, message: MessageOf<'AppendEntries'>): void {
  const { prevLogIndex, prevLogTerm, leaderCommit } = message
  if (prevLogTerm !== 0 || prevLogIndex > 1) return
  run.origin = Math.min(run.origin ?? 1, prevLogIndex)
  run.placeholder = Math.max(run.placeholder, prevLogIndex)
  // The first leader has committed nothing yet. If its entries count from 0, a leaderCommit of 0 must be a count.
  if (run.leaders.size === 0 && prevLogIndex === -1 && leaderCommit === 0) run.commitOffset = 1
}

/** The position before the entries, then those of the entries. */
function positionsIn(
  message: LeaderMessage,
  entries: readonly TraceEntry[],
  line: number,
): Sighting[] {
  if (message.kind === 'Heartbeat') return []
  if (message.kind === 'InstallSnapshot') {
    const { lastIncludedIndex: index, lastIncludedTerm: term } = message
    return term === null || term === 0 ? [] : [{ index, term, line }]
  }
  const positions = [{ index: message.prevLogIndex, term: message.prevLogTerm, line }]
  for (const { term } of entries)
    positions.push({ index: message.prevLogIndex + positions.length, term, line })
  return positions
}

/** Returns false if the leader has named a position before that no log can have beside this one. */
function addToLog(run: Knowledge, leader: Leader, position: Sighting): boolean {
  const isEntry = run.isEntry(position)
  // Followers may ignore the term at index 0 and under `base`, so leaders may write anything there.
  if (!isEntry && position.index <= Math.max(0, run.base)) return true
  const earlier = leader.log.get(position.index) ?? leader.placeholders.get(position.index)
  if (earlier === undefined) {
    if (isEntry && contradictsOwnLog(run, leader, position)) return false
    checkLimit('entries', ++run.sightings, position.line)
    const named = isEntry ? leader.log : leader.placeholders
    named.set(position.index, position)
    if (isEntry && position.index > (leader.last?.index ?? -1)) leader.last = position
  } else if (earlier.term !== position.term)
    run.report.accuse(
      'leader-rewrites',
      `${label(leader.node)}, leading term ${leader.term}, has ${entryName(position)} where it had one of term ${earlier.term}`,
      [cite(earlier.line, leader.node, `names ${entryName(earlier)} as part of its log`)],
      position.index,
    )
  return earlier === undefined || earlier.term === position.term
}

/** Accuses a leader if no log can have this position beside its last known entry, or beside the one that it stood with. */
function contradictsOwnLog(
  run: Knowledge,
  { node, term, last }: Leader,
  position: Sighting,
): boolean {
  const falls = (low: Position, high: Position) => low.index < high.index && low.term > high.term
  function accuse(other: Sighting, verb: string, needs: readonly Assumption[]): true {
    run.report.accuse(
      'malformed',
      `${label(node)} names ${entryName(position)}, although its log has ${entryName(other)}`,
      [cite(other.line, node, `${verb} ${entryName(other)}`)],
      position.index,
      needs,
    )
    return true
  }
  if (last !== null && (falls(position, last) || falls(last, position)))
    return accuse(last, 'names', [])
  const { candidacies, holding } = run.server(node)
  const stood = candidacies.get(term)
  if (stood === undefined || !run.isEntry(stood)) return false
  // Some candidates give their log's length, so that index itself counts only if the server was seen to hold it.
  const isHeld = holding?.index === stood.index && holding.term === stood.term
  const differs = isHeld && position.index === stood.index && position.term !== stood.term
  if (!differs && !falls(position, stood)) return false
  // It may have lost that candidacy in a crash, and stood again with another log.
  return accuse(stood, 'stands with', wholeAndInOrder)
}

function checkEntry(
  run: Knowledge,
  node: string,
  { index, term, line }: Sighting,
  sent: TraceEntry | undefined,
  previous: Position | undefined,
): void {
  let ofTerm = run.entries.get(term)
  let entry = ofTerm?.byIndex.get(index)
  if (entry === undefined) {
    if (isBeforeItsTerm(run, node, { index, term })) return
    entry = {
      index,
      term,
      line,
      command: null,
      commandLine: null,
      previousTerm: null,
      previousLine: line,
    }
    ofTerm ??= put(run.entries, term, { lowest: entry, byIndex: new Map<number, KnownEntry>() })
    ofTerm.byIndex.set(index, entry)
    if (index < ofTerm.lowest.index) ofTerm.lowest = entry
  }
  const previousTerm = previous !== undefined && run.isEntry(previous) ? previous.term : null
  if (entry.previousTerm === null) {
    entry.previousTerm = previousTerm
    entry.previousLine = line
  } else if (previousTerm !== null && previousTerm !== entry.previousTerm)
    run.report.accuse(
      'entry-differs',
      `${label(node)} sends ${entryName(entry)} after an entry of term ${previousTerm}`,
      [
        {
          line: entry.previousLine,
          text: `The same entry follows one of term ${entry.previousTerm}`,
        },
      ],
      index,
    )
  if (sent === undefined) return
  const { command, commandLine } = entry
  const first = commandLine === null ? null : { command, line: commandLine }
  if (command === null) {
    entry.command = sent.command
    entry.commandLine = line
  }
  const difference = first && compareCommands(run, index, sent, first)
  if (difference) {
    const [now, before] = difference
    run.report.accuse(
      'entry-differs',
      `${label(node)} sends ${entryName(entry)} with the command ${now}`,
      [{ line: first.line, text: `The same entry has the command ${before}` }],
      index,
    )
  }
}

/** The entries of a term follow each other. Accuses a leader that names one before the first of them. */
function isBeforeItsTerm(run: Knowledge, node: string, position: Position): boolean {
  const first = run.entries.get(position.term)?.lowest
  if (first?.previousTerm == null || first.previousTerm === first.term) return false
  if (position.index >= first.index) return false
  run.report.accuse(
    'entry-differs',
    `${label(node)} names ${entryName(position)}, although the entries of that term begin at index ${first.index}`,
    [
      {
        line: first.previousLine,
        text: `An entry of term ${first.previousTerm} comes before ${entryName(first)}`,
      },
    ],
    position.index,
  )
  return true
}

/** The latest commit that the leader of an earlier term has announced. */
function lastCommitBefore(run: Knowledge, term: number): Knowledge['announcements'][number] | null {
  for (let back = 1; back <= maxTermsBack; back++) {
    const announcement = run.announcements.at(-back)
    if (announcement === undefined) return null
    if (announcement.leader.term < term) return announcement
  }
  return null
}

/** Leader Completeness (§5.4): a leader has every entry that was committed in an earlier term. */
function checkHasCommitted(run: Knowledge, leader: Leader, positions: readonly Sighting[]): void {
  const { node, term } = leader
  const committed = lastCommitBefore(run, term)
  if (committed === null) return
  // Whether no log can have both this position and the committed one.
  const contradicts = (position: Position): boolean => {
    if (!run.isEntry(position)) return false
    const isBefore = position.index <= committed.index
    const [low, high] = isBefore ? [position, committed] : [committed, position]
    if (low.term > high.term) return true
    const termInHigh = run.termBefore(high, low.index)
    return termInHigh !== null && termInHigh !== low.term
  }
  const candidacy = run.server(node).candidacies.get(term)
  const wasElectedWithout =
    candidacy !== undefined && (candidacy.index < committed.index || contradicts(candidacy))
  // Comparing only these keeps the cost the same for a request with many entries.
  const compared = positions.filter(
    ({ index }, at) => at === 0 || at === positions.length - 1 || index === committed.index,
  )
  const conflict = wasElectedWithout ? undefined : compared.find(contradicts)
  if (!wasElectedWithout && conflict === undefined) return
  const seemsToHaveIt =
    compared.some(({ index }) => index >= committed.index) && !compared.some(contradicts)
  let because = ''
  if (conflict !== undefined)
    because = `, or names a wrong term: no log has both that entry and ${entryName(conflict)}`
  else if (seemsToHaveIt) because = ', or gave a wrong lastLogIndex or lastLogTerm when it stood'
  run.report.accuse(
    'leader-lacks-committed',
    `${label(node)} leads term ${term} without the committed ${entryName(committed)}${because}`,
    [
      {
        line: committed.line,
        text: `${label(committed.leader.node)}, leading term ${committed.leader.term}, announces that entry as committed`,
      },
      ...(wasElectedWithout
        ? [cite(candidacy.line, node, `stands with ${logEnding(candidacy)}`)]
        : []),
    ],
    committed.index,
    // If entries may count from 0, only the run's first request shows whether leaderCommit is an index or a count.
    run.placeholder < 0 ? ['no-missing-lines'] : [],
  )
}

function checkCommit(run: Knowledge, leader: Leader, leaderCommit: number, line: number): void {
  const server = run.server(leader.node)
  const commit = leaderCommit - run.commitOffset
  const { majority } = run
  // An index of 0 is only an entry where the log is known to begin there.
  const isEntry = commit > 0 || leader.log.has(0)
  if (majority !== null && isEntry && commit > run.commitBound(server))
    accuseOfEarlyCommit(run, leader, { leaderCommit, majority, line })
  server.commitBound = Math.max(server.commitBound, commit)
  announce(run, leader, Math.min(commit, leader.last?.index ?? -1), line)
}

function accuseOfEarlyCommit(
  run: Knowledge,
  leader: Leader,
  { leaderCommit, majority, line }: { leaderCommit: number; majority: number; line: number },
): void {
  const commit = leaderCommit - run.commitOffset
  const bestAcks = run.server(leader.node).acks.get(leader.term) ?? []
  const acks = [...bestAcks].filter(([node]) => node !== leader.node)
  const reaching = acks.filter(([, { index }]) => index >= commit)
  const copies = reaching.length + 1
  const isOnMajority = copies >= majority
  const proof = (isOnMajority ? reaching : acks).map(([node, ack]) => ({
    line: ack.line,
    text: `The best acknowledgement that has arrived from ${label(node)} reaches index ${ack.index}`,
  }))
  const sent = leader.log.get(commit)
  if (acks.length === 0 && sent !== undefined && sent.line !== line)
    proof.push(
      cite(sent.line, leader.node, `sends ${entryName(sent)}, and no acknowledgement arrives`),
    )
  const announces = `${label(leader.node)} announces commit index ${leaderCommit} in term ${leader.term}`
  if (isOnMajority) {
    const text = `${announces}, before a majority has acknowledged an entry of that term`
    run.report.accuse('commit-of-older-term', text, proof, commit)
  } else {
    run.shortfall ??= { node: leader.node, term: leader.term, count: copies, line }
    const text = `${announces}, when it knows of ${copies} of the ${majority} copies that it needs, counting its own`
    run.report.accuse('commit-without-majority', text, proof, commit)
  }
}

/** Keeps the highest commit of each leader, for `checkHasCommitted`. */
function announce(run: Knowledge, leader: Leader, index: number, line: number): void {
  const latest = run.announcements.at(-1)
  if (latest !== undefined && (index <= latest.index || leader.term < latest.leader.term)) return
  const term = run.termInLeaderLog(leader.term, index)
  if (term === null) return
  if (latest?.leader === leader) run.announcements.pop()
  run.announcements.push({ index, term, line, leader })
}
