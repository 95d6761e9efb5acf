import { memo, type ReactNode } from 'react'

import { count, grouped, quoteIfNeeded } from '../../../core/explain/words'
import { entries, type PersistentMap } from '../../../core/lib/persistent-map'
import { printable } from '../../../core/lib/printable'
import { lastPosition, micros, type Leader, type ServerId } from '../../../core/raft/index'
import type { Disk } from '../../../core/server/disk'
import { ownTime } from '../../../core/server/own-clock'
import type { Server } from '../../../core/server/server'
import type { ServerSlot } from '../../../core/world/world'
import { windowsStore } from '../../../playground/store/cluster-store'
import { sizeText } from '../../../runtime/recording/size-text'
import { Fields } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { usePolled } from '../../parts/use-polled'
import { electionTimerText, ms } from './server-words'
import styles from './ServerPanel.module.css'
import { panelRestMs } from './use-steady-world'

interface ServerMemoryProps {
  readonly slot: ServerSlot
  readonly isPast: boolean
  /** The button that empties or fills this half. */
  readonly children: ReactNode
}

type Field = readonly [string, ReactNode]

const emptyFields = ['role', 'commitIndex', 'lastApplied', 'values'].map((name): Field => [
  name,
  '–',
])

/** What a server loses in a crash: the volatile state of Figure 2, and its key-value store. */
export function ServerMemory({ slot, isPast, children }: ServerMemoryProps) {
  const { cluster } = useStores()
  const isOut = useFrameStore(windowsStore, ({ servers }) => servers.includes(slot.id))
  const running = useRunningServer(slot.id)
  const role = running?.server.raft.role

  function source(): string {
    if (isPast) return 'as recorded at this moment'
    if (cluster.isSimulated) return 'of a simulated server, without a worker'
    if (slot.status === 'down') return 'a Web Worker, ended by the crash'
    if (slot.status === 'refused') return 'empty, because the server did not start'
    return isOut ? 'in its own window; closing that is a crash' : 'a Web Worker'
  }

  return (
    <section className={styles.half} data-empty={running === null}>
      <h3>
        <b>Memory</b> {source()}
      </h3>
      <Fields className={styles.fields} of={running === null ? emptyFields : fieldsOf(running)} />
      {role?.type === 'leader' && <Progress role={role} />}
      {running !== null && <Fields className={styles.fields} of={pendingFields(running)} />}
      {running === null && (
        <p className={styles.note}>
          At a restart, {slot.id} reads its disk. Then it learns again what is committed.
        </p>
      )}
      {children}
    </section>
  )
}

interface RunningServer {
  readonly server: Server
  readonly disk: Disk
  /** The time of the server's own clock, in microseconds. */
  readonly own: number
}

/** Null while the server is not running. Unlike the steady world, it follows heartbeats, so its timers are current. */
export function useRunningServer(id: ServerId): RunningServer | null {
  const { cluster, clusterStore } = useStores()
  const world = usePolled(() => clusterStore.getState().world, panelRestMs)
  const slot = world?.servers[id]
  if (slot === undefined || slot.server === null) return null
  const own = ownTime(slot.clock, micros(Math.floor(cluster.worldNow())))
  return { server: slot.server, disk: slot.disk, own }
}

function fieldsOf({ server, own }: RunningServer): readonly Field[] {
  const { raft, lastApplied, store } = server
  const { role, commitIndex } = raft
  const fields: Field[] = [
    ['role', roleText(server, own)],
    ['commitIndex', commitIndex],
    ['lastApplied', lastApplied],
    ['values', <Values key="values" values={store.values} />],
  ]
  if (role.type !== 'leader') fields.push(['election timer', electionTimerText(raft, own)])
  return fields
}

/** Work in progress. These rows come and go, so they stand last, where they move nothing else. */
function pendingFields({ server, disk }: RunningServer): readonly Field[] {
  const { waiting, reads } = server
  const { incoming } = server.raft
  const fields: Field[] = []
  if (server.writing !== null) fields.push(['being written', unstoredText(server, disk)])
  if (waiting.length > 0) fields.push(['clients waiting', waiting.length])
  if (reads.length > 0) fields.push(['reads waiting', reads.length])
  if (incoming !== null) {
    const size = sizeText(incoming.data.length)
    fields.push(['receiving', `snapshot through ${incoming.lastIncludedIndex}, ${size} so far`])
  }
  return fields
}

function roleText({ raft: { role } }: Server, own: number): string {
  if (role.type === 'leader') return `leader, heartbeat in ${ms(role.heartbeatDeadline - own)}`
  if (role.type === 'follower')
    return role.leaderId === null ? 'follower, knows no leader' : `follower of ${role.leaderId}`
  return role.type === 'candidate' ? 'candidate' : 'pre-candidate'
}

/** The persistent state that the disk has not confirmed yet. */
function unstoredText({ raft, writing }: Server, disk: Disk): string {
  const [last, lastStored] = [lastPosition(raft.log), lastPosition(disk.log)]
  const parts: string[] = []
  if (raft.currentTerm !== disk.currentTerm) parts.push(`currentTerm ${raft.currentTerm}`)
  if (raft.votedFor !== disk.votedFor) parts.push(`votedFor ${raft.votedFor ?? 'none'}`)
  if (last.index !== lastStored.index || last.term !== lastStored.term)
    parts.push(`log through ${last.index}`)
  if (raft.snapshot?.lastIncludedIndex !== disk.snapshot?.lastIncludedIndex) parts.push('snapshot')
  return parts.join(', ') || `write ${writing?.serial}`
}

const maxKeysDrawn = 500
const maxTextLength = 100
const keyOrder = new Intl.Collator('en', { numeric: true })

/** The key-value store after `lastApplied`. It is memoized, because the timers beside it render often. */
const Values = memo(function Values({ values }: { readonly values: PersistentMap<string> }) {
  if (values.size === 0) return 'none'
  const drawn: (readonly [string, string])[] = []
  for (const entry of entries(values)) {
    if (drawn.length === maxKeysDrawn) break
    drawn.push(entry)
  }
  drawn.sort(([a], [b]) => keyOrder.compare(a, b))
  return (
    <>
      <ul className={styles.values} tabIndex={0} aria-label="Values" translate="no">
        {drawn.map(([key, value]) => (
          <li key={key}>{`${storedText(key)}=${storedText(value)}`}</li>
        ))}
      </ul>
      {values.size > drawn.length && (
        <p className={styles.note}>
          {grouped(drawn.length)} of {count(values.size, 'key')} are shown.
        </p>
      )}
    </>
  )
})

/** Like `quoted`, but with room for more of the text than a sentence has. */
function storedText(text: string): string {
  return quoteIfNeeded(printable(text, maxTextLength))
}

/** Figure 2's volatile state on leaders, with a column for each other server. */
function Progress({ role }: { readonly role: Leader }) {
  const others = Object.entries(role.progress)
  if (others.length === 0) return null
  return (
    <div className={styles.progress} tabIndex={0} role="group" aria-label="Progress of the others">
      <table>
        <thead>
          <tr>
            <td />
            {others.map(([id]) => (
              <th key={id} scope="col">
                {id}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {(['nextIndex', 'matchIndex'] as const).map((name) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {others.map(([id, progress]) => (
                <td key={id}>{progress[name]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
