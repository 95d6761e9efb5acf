import type { RecordedStep } from '../../cluster/cluster'
import { operationIn } from '../../../core/server/execute'
import { definitionOf } from '../../../core/kv/operation'
import { entries as entriesOfMap } from '../../../core/lib/persistent-map'
import {
  currentConfiguration,
  entriesOf,
  isJoint,
  serverId,
  type Entry,
  type ServerId,
} from '../../../core/raft/index'
import { linkKey } from '../../../core/server/links'
import type { ServerSlot, World } from '../../../core/world/world'
import type { LogTerm, NodeSetting, Statement } from '../language/syntax'
import { defaultScenarioOptions, settingsBetween } from '../language/options'
import type { TextWriter } from './from-run-texts'

/** The declarations at the beginning of a scenario. */
export interface Head {
  readonly statements: readonly Statement[]
  /** Null unless the first world can't be declared. Then the statements only name the servers. */
  readonly whyNot: string | null
}

/**
 * Declares the initial world of a run. Servers that first boot from their disks are declared with
 * the state that their first boot found.
 */
export function headOf(first: World, steps: readonly RecordedStep[], texts: TextWriter): Head {
  const slots = Object.values(first.servers).map((slot) => bootedSlot(slot, steps))
  const voters = votersOf(first, slots)
  const spares = slots.flatMap(({ id }) => (voters.includes(id) ? [] : [id]))
  const servers: readonly Statement[] = [
    { type: 'cluster', servers: voters },
    ...(spares.length > 0 ? [{ type: 'spare', servers: spares } as const] : []),
  ]
  const [whyNot = null] =
    [...entriesOfMap(first.inFlight)].length > 0
      ? ['The run begins with messages in flight.']
      : slots.flatMap((slot) => whyUndeclarable(slot) ?? [])
  if (whyNot !== null) return { statements: servers, whyNot }
  const settings = settingsBetween(defaultScenarioOptions, first)
  const statements: readonly Statement[] = [
    ...servers,
    ...(settings.length > 0 ? [{ type: 'opt', settings } as const] : []),
    ...slots.flatMap((slot) => nodeOf(slot, voters, texts)),
    { type: 'ready' },
    ...slots.flatMap(afterReady),
    ...cutsOf(first),
  ]
  return { statements, whyNot }
}

/** A line has two thousand characters, and the other settings need some of them. */
const logRoom = 1700

/** What a `node` line can't say of a server; null if it says all. */
function whyUndeclarable({ id, server, disk, status, writing }: ServerSlot): string | null {
  const { log, snapshot } = server?.raft ?? disk
  const role = server?.raft.role.type
  const configuration = server && currentConfiguration(server.raft)
  if (status === 'refused') return `${id} begins with a damaged disk.`
  if (writing !== null) return `${id} begins with a write under way.`
  if (role === 'candidate' || role === 'preCandidate') return `${id} begins as a candidate.`
  if ((snapshot?.lastIncludedIndex ?? 0) > 0) return `${id} begins with a snapshot.`
  if (configuration && (isJoint(configuration) || configuration.learners.length > 0))
    return `${id} begins with learners, or in joint consensus.`
  let length = 0
  for (const operation of entriesOf(log).map(operationIn)) {
    if (operation !== null && operation.type !== 'put' && !definitionOf(operation).isRead)
      return `The log of ${id} begins with ${operation.type} commands.`
    length += operation?.type === 'put' ? 6 + operation.key.length + operation.value.length : 4
  }
  return length < logRoom ? null : `The log of ${id} is too long for one line.`
}

/** The first configuration: from the header, or else the one that most servers began with. */
function votersOf({ header }: World, slots: readonly ServerSlot[]): readonly ServerId[] {
  const known = [header.servers, ...slots.map((slot) => slot.voters)]
    .map((voters) => slots.flatMap(({ id }) => (voters.includes(id) ? [id] : [])))
    .filter((voters) => voters.length > 0)
  const times = (voters: readonly ServerId[]) =>
    known.filter((each) => each.join() === voters.join()).length
  const isNamed = header.servers.length > 0
  const [first] = isNamed ? known : known.toSorted((a, b) => times(b) - times(a))
  return first ?? slots.map(({ id }) => id)
}

/** A server as its first boot found it. */
function bootedSlot(slot: ServerSlot, steps: readonly RecordedStep[]): ServerSlot {
  if (slot.status !== 'starting') return slot
  const boot = steps.find(({ record }) => record.type === 'boot' && record.server === slot.id)
  return boot?.applied.world.servers[slot.id] ?? slot
}

function nodeOf(slot: ServerSlot, voters: readonly ServerId[], texts: TextWriter): Statement[] {
  const { id, server, disk, status } = slot
  const { currentTerm, votedFor, log } = server?.raft ?? disk
  const entries = entriesOf(log).map((entry) => logTermOf(entry, texts))
  const commit = server?.raft.commitIndex ?? 0
  const conf = server === null ? slot.voters : currentConfiguration(server.raft).voters
  const settings: NodeSetting[] = []
  if (server?.raft.role.type === 'leader') settings.push({ key: 'role', value: 'leader' })
  if (currentTerm > 0) settings.push({ key: 'term', value: currentTerm })
  if (votedFor !== null) settings.push({ key: 'vote', value: votedFor })
  if (entries.length > 0) settings.push({ key: 'log', value: entries })
  if (commit > 0) settings.push({ key: 'commit', value: Math.min(commit, entries.length) })
  if (conf.length > 0 && conf.join() !== (voters.includes(id) ? voters : []).join())
    settings.push({ key: 'conf', value: conf })
  if (server === null && status !== 'starting') settings.push({ key: 'down', value: true })
  return settings.length > 0 ? [{ type: 'node', server: id, settings }] : []
}

function logTermOf(entry: Entry, texts: TextWriter): LogTerm {
  const operation = operationIn(entry)
  if (operation?.type !== 'put') return { term: entry.term, put: null }
  const put = { key: texts.key(operation.key), value: texts.value(operation.value, true) }
  return { term: entry.term, put }
}

function afterReady({ id, clock, status }: ServerSlot): Statement[] {
  const { ratePerMille } = clock
  return [
    ...(ratePerMille === 1000 ? [] : [{ type: 'clock', server: id, ratePerMille } as const]),
    ...(status === 'frozen' ? [{ type: 'freeze', server: id } as const] : []),
  ]
}

function cutsOf({ servers, links }: World): readonly Statement[] {
  const ids = Object.keys(servers).map(serverId)
  const cut = ids.flatMap((from) =>
    ids
      .filter((to) => links.cuts.includes(linkKey(from, to)))
      .map((to) => ({ from: [from], to: [to] })),
  )
  return cut.length === 0 ? [] : [{ type: 'cut', links: cut }]
}
