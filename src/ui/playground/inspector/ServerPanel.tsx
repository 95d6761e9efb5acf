import { count } from '../../../core/explain/words'
import {
  lastPosition,
  micros,
  type Log,
  type ServerId,
  type Snapshot,
} from '../../../core/raft/index'
import { isLeftToRecovery } from '../../../core/server/disk-fault'
import { ownTime } from '../../../core/server/own-clock'
import type { Server } from '../../../core/server/server'
import { windowsStore } from '../../../playground/store/cluster-store'
import { diskOf } from '../../../core/world/disk-of'
import { currentTermOf } from '../../../core/world/queries'
import type { ServerSlot } from '../../../core/world/world'
import { usePerform } from '../../actions/use-perform'
import panel from '../../parts/Panel.module.css'
import { RoleGlyph } from '../../parts/server/RoleGlyph'
import { Section, Fields, PanelHead, Problem, TermChip } from '../../parts/Section'
import { drawnRole, roleWord } from '../../parts/server/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { usePolled } from '../../parts/use-polled'
import { DiskFaults } from '../sandbox/DiskFaults'
import { CauseChain } from './CauseChain'
import { DiskSection } from './DiskSection'
import { HealthSection } from './HealthSection'
import { MoreActions, ServerActions } from './ServerActions'
import { LeaderSection, ConfigurationSection, ValuesSection, VotesSection } from './ServerSections'
import { electionTimerText, ms, serverWhy } from './server-words'
import { sizeText } from '../../../runtime/recording/size-text'
import { panelRestMs, useSteadyWorld } from './use-steady-world'

/** One server: its state as in Figure 2, persistent and volatile parts apart, and its real database. */
export function ServerPanel({ id }: { readonly id: ServerId }) {
  const { debugStore } = useStores()
  const { perform, send, problem } = usePerform()
  const isPast = useFrameStore(debugStore, ({ moment }) => moment !== null)
  const isOut = useFrameStore(windowsStore, ({ servers }) => servers.includes(id))
  const world = useSteadyWorld()
  const slot = world?.servers[id]
  if (world === null || slot === undefined) {
    return <PanelHead title={id}>is not in this cluster</PanelHead>
  }
  const { server } = slot
  const role = drawnRole(slot)
  return (
    <>
      <PanelHead title={slot.id} icon={<RoleGlyph role={role} size={24} />}>
        <span>{roleWord({ status: slot.status, role })}</span>
        <TermChip term={currentTermOf(slot)} />
      </PanelHead>
      <ServerActions subject={{ world, slot }} perform={perform} />
      <Problem text={problem} />
      <p className={panel.why}>
        {serverWhy(world, slot)}
        {isOut &&
          slot.server !== null &&
          ' It runs in a window of its own, and closing that is a crash.'}
      </p>
      <VotesSection world={world} slot={slot} />
      <Section title="On disk" note="survives a crash">
        <Fields of={durableFields(slot)} />
      </Section>
      <MemorySections id={id} />
      <CauseChain selection={{ type: 'server', server: id }} />
      <MoreActions subject={{ world, slot }} perform={perform} send={send} />
      <ConfigurationSection world={world} slot={slot} />
      {server !== null && <ValuesSection values={server.store.values} />}
      <DiskSection slot={slot} />
      <DiskFaults slot={slot} perform={perform} />
      {!isPast && <HealthSection id={id} />}
    </>
  )
}

/** The volatile state. It has the timers, which count down, so it renders more often than the rest of the panel. */
function MemorySections({ id }: { readonly id: ServerId }) {
  const { cluster, clusterStore } = useStores()
  const world = usePolled(() => clusterStore.getState().world, panelRestMs)
  const slot = world?.servers[id]
  if (slot === undefined) return null
  const { server } = slot
  const own = ownTime(slot.clock, micros(Math.floor(cluster.worldNow())))
  const role = server?.raft.role
  return (
    <>
      <Section title="In memory" note="lost in a crash">
        {server === null ? (
          <p className={panel.note}>Nothing: the server is not running.</p>
        ) : (
          <Fields of={memoryFields(server, own)} />
        )}
      </Section>
      {role?.type === 'leader' && server !== null && (
        <LeaderSection raft={server.raft} role={role} own={own} />
      )}
    </>
  )
}

type Stored = Pick<ServerSlot['disk'], 'currentTerm' | 'votedFor' | 'log' | 'snapshot'>
type Field = readonly [string, string | number]

/** The persistent state on disk. While a write is in progress, the newer state in memory is shown beside it. */
function durableFields(slot: ServerSlot): readonly Field[] {
  const { server, fault } = slot
  const disk = diskOf(slot)
  const writing = server?.writing ?? null
  const stored = storedFields(disk)
  const wanted = storedFields(server?.raft ?? disk)
  return [
    ...stored.map(([name, text], i): Field => {
      const next = wanted[i]?.[1] ?? text
      return [name, next === text ? text : `${text} (${next} in memory)`]
    }),
    ...(writing === null ? [] : [['writing', `write ${writing.serial}`] as const]),
    ...(server === null && isLeftToRecovery(fault)
      ? [['damaged', 'the next start shows what is left'] as const]
      : []),
  ]
}

function storedFields({ currentTerm, votedFor, log, snapshot }: Stored): readonly Field[] {
  return [
    ['currentTerm', currentTerm],
    ['votedFor', votedFor ?? 'none'],
    ['log', logText(log)],
    ['snapshot', snapshot === null ? 'none' : snapshotText(snapshot)],
  ]
}

function logText(log: Log): string {
  const { index, term } = lastPosition(log)
  const kept = count(log.entries.size, 'entry', 'entries')
  if (index === 0) return 'empty'
  return log.baseIndex === 0
    ? `${kept}, last (${index}, term ${term})`
    : `${kept}, 1 to ${log.baseIndex} in the snapshot, last (${index}, term ${term})`
}

function snapshotText({ lastIncludedIndex, lastIncludedTerm, data }: Snapshot): string {
  return `through (${lastIncludedIndex}, term ${lastIncludedTerm}), ${sizeText(data.length)}`
}

function memoryFields(
  { raft, lastApplied, waiting, reads }: Server,
  own: number,
): readonly Field[] {
  const { role, commitIndex, incoming } = raft
  return [
    ['commitIndex', commitIndex],
    ['lastApplied', lastApplied],
    role.type === 'leader'
      ? ['next heartbeat', `in ${ms(role.heartbeatDeadline - own)}`]
      : ['election timer', electionTimerText(raft, own)],
    ...(role.type === 'follower' ? [['leader', role.leaderId ?? 'unknown'] as const] : []),
    ...(waiting.length > 0 ? [['clients waiting', waiting.length] as const] : []),
    ...(reads.length > 0 ? [['reads waiting', reads.length] as const] : []),
    ...(incoming === null
      ? []
      : [
          [
            'receiving',
            `snapshot through ${incoming.lastIncludedIndex}, ${sizeText(incoming.data.length)} so far`,
          ] as const,
        ]),
  ]
}
