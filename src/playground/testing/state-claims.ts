import { lastIndex, serverId, votersOf } from '../../core/raft/index'
import { isLeftToRecovery } from '../../core/server/disk-fault'
import { diskOf } from '../../core/world/disk-of'
import { configurationIn, placedOf, standingOf, type Standing } from '../../core/world/queries'
import type { World } from '../../core/world/world'
import { about, decisionsOf, listOf, raftOf, type Claim, type Facts } from './claim'

/** Claims about who runs, leads or is a member, and about links, disks and snapshots. */
export const stateClaims: readonly Claim[] = [
  [about('crash(?:es)?[.,]'), ({ world }, ids) => listOf(ids).every((id) => !raftOf(world, id))],
  [
    /The leader (S\d) crashes/u,
    ({ past }, id) =>
      past.map(({ applied }) => raftOf(applied.world, id)).findLast((raft) => raft !== undefined)
        ?.role.type === 'leader',
  ],
  [about('is frozen'), ({ world }, id) => statusOf(world, id) === 'frozen'],
  [
    /(S\d) crashes, and its disk .*loses (?:(no) entries|the last (?:entry|(\d+) entries))/u,
    ({ world }, id, none, entries) => {
      const slot = world.servers[serverId(id)]
      if (slot === undefined) return false
      const lost = lastIndex(slot.disk.log) - lastIndex(diskOf(slot).log)
      return isLeftToRecovery(slot.fault) || lost === (none === '' ? Number(entries || 1) : 0)
    },
  ],
  [/(S\d)’s disk is full/u, (facts, id) => diskSettingOf(facts, id) === 'full'],
  [/(S\d) runs on until a write fails/u, ({ world }, id) => statusOf(world, id) === 'up'],
  [
    /(S\d)’s disk is slow\. It is set to take (\d+) ms/u,
    (facts, id, ms) => diskSettingOf(facts, id) === Number(ms),
  ],
  [
    /(S\d)’s disk works normally/u,
    (facts, id) =>
      diskSettingOf(facts, id) === 0 &&
      facts.past.some(
        ({ record }) =>
          record.type === 'disk' && record.server === id && (record.isFull || record.delayMs > 0),
      ),
  ],
  [
    /Disk writes are (no longer )?held/u,
    ({ world }, not) => (world.disk === 'hand') === (not === ''),
  ],
  [
    /(S\d) begins to hand over its leadership to (S\d)/u,
    ({ world }, id, to) => transferOf(world, id)?.to === to,
  ],
  [/(S\d) accepts writes again/u, ({ world }, id) => transferOf(world, id) === null],
  [
    /(S\d) gives up the handover to (S\d), because (its time)?/u,
    ({ past }, id, to, time) => {
      const record = past.at(-1)?.record
      const isTimer =
        record?.type === 'step' &&
        record.inputs.some(({ type }) => type === 'wake' || type === 'timeout')
      const ends = decisionsOf({ past: past.slice(-1) }, 'transferGivenUp', id)
      return ends.some((each) => each.to === to) && isTimer === (time !== '')
    },
  ],
  [about('thaws'), ({ world }, id) => statusOf(world, id) === 'up'],
  [
    /Every voter still runs/u,
    ({ world }) => votersOf(configurationIn(world)).every((id) => raftOf(world, id)),
  ],
  [
    /No voter runs/u,
    ({ world }) => votersOf(configurationIn(world)).every((id) => !raftOf(world, id)),
  ],
  [
    /No server leads/u,
    ({ world }) =>
      Object.keys(world.servers).every((id) => raftOf(world, id)?.role.type !== 'leader'),
  ],
  [
    /(S\d) (?:has stepped down|steps down, because|learns of that term, and steps down)/u,
    (facts, id) =>
      decisionsOf(facts, 'becameFollower', id).some(({ wasRole }) => wasRole === 'leader'),
  ],
  [/(S\d) has stepped down/u, ({ world }, id) => raftOf(world, id)?.role.type !== 'leader'],
  [
    about(String.raw`(?:times? out and )?asks? for pre-votes for term (\d+)`),
    (facts, ids, term) =>
      listOf(ids).every((id) =>
        decisionsOf(facts, 'becamePreCandidate', id).some((each) => each.term === Number(term)),
      ),
  ],
  [
    new RegExp(String.raw`wins term (\d+) .*?\. (S\d(?:(?:, | and )S\d)*) also tried`, 'u'),
    (facts, term, ids) =>
      listOf(ids).every((id) =>
        [
          ...decisionsOf(facts, 'becameCandidate', id),
          ...decisionsOf(facts, 'becamePreCandidate', id),
        ].some((each) => each.term >= Number(term) - 1),
      ),
  ],
  [/No link is cut any more/u, ({ world }) => world.links.cuts.length === 0],
  [
    about('(?:is|are) (?:removed from the cluster|not a member|not members)'),
    ({ world }, ids) => listOf(ids).every((id) => hasStanding(world, id, 'outside')),
  ],
  [about('becomes a voter'), ({ world }, id) => hasStanding(world, id, 'voter')],
  [about('(?:joins as|becomes) a learner'), ({ world }, id) => hasStanding(world, id, 'learner')],
  [
    about(String.raw`installs? (S\d)’s snapshot up to index (\d+)`),
    (facts, ids, leader, index) =>
      listOf(ids).every((id) =>
        decisionsOf(facts, 'snapshotInstalled', id).some(
          (each) => each.from === leader && each.lastIncludedIndex === Number(index),
        ),
      ),
  ],
  [
    about(String.raw`takes? a snapshot up to index (\d+)`),
    ({ world }, ids, index) =>
      listOf(ids).every(
        (id) =>
          !raftOf(world, id) ||
          (raftOf(world, id)?.snapshot?.lastIncludedIndex ?? 0) >= Number(index),
      ),
  ],
  [
    /The client gives up on /u,
    ({ past }) =>
      past.some(({ applied }) => applied.settled.some(({ result }) => result.type !== 'done')),
  ],
]

/** The delay of a disk in milliseconds, unless it is full. A setting ends when its server stops. */
function diskSettingOf({ past }: Facts, id: string): number | 'full' {
  const last = past.findLast(
    ({ record }) => (record.type === 'disk' || record.type === 'crash') && record.server === id,
  )?.record
  if (last?.type !== 'disk') return 0
  return last.isFull ? 'full' : last.delayMs
}

/** Undefined unless the server leads. */
function transferOf(world: World, id: string) {
  const role = raftOf(world, id)?.role
  return role?.type === 'leader' ? role.transfer : undefined
}

function statusOf({ servers }: World, id: string): string | undefined {
  return servers[serverId(id)]?.status
}

/** Whether the members in some server's log give a server this standing. */
function hasStanding({ servers }: World, id: string, standing: Standing): boolean {
  return Object.values(servers).some(
    (slot) => standingOf(placedOf(slot).configuration, serverId(id)) === standing,
  )
}
