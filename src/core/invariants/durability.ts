import {
  entryAt,
  hasQuorum,
  lastIndex,
  termAt,
  type Log,
  type LogIndex,
  type ServerId,
  type Term,
} from '../raft/index'
import type { Disk } from '../server/disk'
import type { Server } from '../server/server'
import type { Applied } from '../world/apply'
import type { World } from '../world/world'
import {
  aboutCommand,
  messagesOf,
  runningServers,
  serverChecker,
  withInitial,
  type Checker,
  type CommandId,
  type Violation,
} from './checker'
import { entryDigest } from './entry-digest'

/**
 * The answers that a server still holds back, by client and serial number, with the entries that must be
 * durable first.
 */
type Owed = Map<string, Copy[]>

/**
 * When a leader commits an entry, and when a client is told that its command is done, a quorum holds the
 * entry on disk. So everything acknowledged survives a crash of all servers (§5.1; Figure 2, persistent
 * state). The quorum may be of any configuration that was in force between the commit and the answer.
 */
export function durability(first: World): Checker {
  const owedBy = new Map<ServerId, Owed>()
  // Later in a run, a disk fault may have taken a copy after the commit.
  const initial =
    first.count > 0 ? [] : runningServers(first).map((server) => checkDeclared(first, server))
  const checker = serverChecker(first, (folded, server, before) => {
    const { id } = server
    const owed: Owed = (folded.record.type === 'step' && owedBy.get(id)) || new Map()
    owedBy.set(id, owed)
    // A server that has led until this step can still answer in it.
    if (mayAnswer(server) || before?.raft.role.type === 'leader')
      remember(owed, server, folded.applied)
    const findViolation = (copy: Copy, command?: CommandId): Violation | null => {
      const disks = disksWith(folded.applied.world, copy)
      if (isOnQuorum(before, server, disks)) return null
      const entry = `entry ${copy.index}, which ${named(disks)} on disk.`
      if (command === undefined) return violation(`${id} committed ${entry}`)
      return { invariant: 'Durability', ...aboutCommand(`${id} answered `, command, `, ${entry}`) }
    }
    const commit = folded.applied.decisions.findLast((decision) => decision.type === 'committed')
    const broken =
      (commit && findViolation(copyAt(server.raft.log, commit.toIndex))) ??
      checkAnswers(folded.applied, owed, findViolation)
    if (!mayAnswer(server)) owed.clear()
    return broken
  })
  return withInitial(initial, checker)
}

function checkDeclared(first: World, server: Server): Violation | null {
  const { log, commitIndex, configurations } = server.raft
  if (configurations.every(({ configuration }) => configuration.voters.length === 0)) return null
  const disks = disksWith(first, copyAt(log, commitIndex))
  if (commitIndex === 0 || isOnQuorum(undefined, server, disks)) return null
  return violation(
    `${server.id} begins with entry ${commitIndex} committed, which ${named(disks)} on disk.`,
  )
}

type FindViolation = (copy: Copy, command: CommandId) => Violation | null

function checkAnswers(
  applied: Applied,
  owed: Owed,
  findViolation: FindViolation,
): Violation | null {
  if (owed.size === 0) return null
  for (const [key, command] of answered(applied)) {
    const copy = owed.get(key)?.shift()
    if (owed.get(key)?.length === 0) owed.delete(key)
    if (copy === undefined) continue
    const broken = findViolation(copy, command)
    if (broken !== null) return broken
  }
  return null
}

/** Whether a server may still send answers that it held back for a write, from when it was leader. */
function mayAnswer({ raft, writing }: Server): boolean {
  const holds = writing?.messages.some(({ type }) => type === 'ClientResponse') === true
  return raft.role.type === 'leader' || holds
}

function remember(owed: Owed, { raft }: Server, { decisions }: Applied): void {
  for (const decision of decisions) {
    if (decision.type !== 'applied') continue
    const key = `${decision.client}/${decision.serial}`
    owed.set(key, [...(owed.get(key) ?? []), copyAt(raft.log, decision.index)])
  }
}

/** The commands reported as done, each once, whether or not the answer arrives. */
function answered(applied: Applied): ReadonlyMap<string, CommandId> {
  const commands = new Map<string, CommandId>()
  for (const { message } of messagesOf(applied)) {
    if (message.type === 'ClientResponse' && message.outcome.type === 'done')
      commands.set(`${message.to}/${message.serial}`, {
        client: message.to,
        serial: message.serial,
      })
  }
  return commands
}

function disksWith({ servers }: World, copy: Copy): ReadonlySet<ServerId> {
  const slots = Object.values(servers).filter(({ disk }) => isOnDisk(disk, copy))
  return new Set(slots.map(({ id }) => id))
}

function isOnQuorum(before: Server | undefined, after: Server, disks: ReadonlySet<ServerId>) {
  const configurations = [...(before?.raft.configurations ?? []), ...after.raft.configurations]
  return configurations.some(
    ({ configuration }) =>
      configuration.voters.length > 0 && hasQuorum(configuration, (id) => disks.has(id)),
  )
}

function named(disks: ReadonlySet<ServerId>): string {
  if (disks.size === 0) return 'nobody has'
  return `only ${[...disks].sort().join(', ')} ${disks.size === 1 ? 'has' : 'have'}`
}

function violation(detail: string): Violation {
  return { invariant: 'Durability', detail }
}

/** An entry that a disk must hold, as far as it was known when it mattered. */
interface Copy {
  readonly index: LogIndex
  /** null if the entry was already compacted. */
  readonly term: Term | null
  readonly digest: number | null
}

function copyAt(log: Log, index: LogIndex): Copy {
  const entry = entryAt(log, index)
  const digest = entry === undefined ? null : entryDigest(entry)
  return { index, term: termAt(log, index), digest }
}

/** Whether a disk holds an entry, in its log or covered by its snapshot (§7). */
function isOnDisk({ log }: Disk, { index, term, digest }: Copy): boolean {
  if (index > lastIndex(log)) return false
  if (index <= log.baseIndex || term === null) return true
  const entry = entryAt(log, index)
  const isSameTerm = entry?.term === term
  return isSameTerm && (digest === null || entryDigest(entry) === digest)
}
