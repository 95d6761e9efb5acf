import { isJoint, lastIndex, serverId, votersOf } from '../../../core/raft/index'
import { isLeftToRecovery } from '../../../core/server/disk-fault'
import { diskOf } from '../../../core/world/disk-of'
import { configurationIn, placedOf, standingOf, type Standing } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { about, decisionsOf, listOf, raftOf, type Claim } from './claim'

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
    ({ world, past }, id, to, time) => {
      const record = past.at(-1)?.record
      const isTimer =
        record?.type === 'step' &&
        record.inputs.some(({ type }) => type === 'wake' || type === 'timeout')
      const ends = decisionsOf({ world, past: past.slice(-1) }, 'transferGivenUp', id)
      return ends.some((each) => each.to === to) && isTimer === (time !== '')
    },
  ],
  [
    /With a rule off, (S\d) committed without a majority in term (\d+)/u,
    ({ past }, id, term) =>
      past.some((step) => {
        const { world } = step.applied
        const raft = raftOf(world, id)
        if (raft?.currentTerm !== Number(term) || raft.rules.majorityCommits) return false
        const hasHalves = raft.configurations.slice(-2).some((each) => isJoint(each.configuration))
        return decisionsOf({ world, past: [step] }, 'committed', id).some(
          ({ stored, voters }) => hasHalves || stored * 2 <= voters,
        )
      }),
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
