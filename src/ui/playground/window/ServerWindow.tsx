import { useEffect } from 'react'

import { quoteIfNeeded } from '../../../core/explain/words'
import { entries, type PersistentMap } from '../../../core/lib/persistent-map'
import { lastIndex, type ServerId } from '../../../core/raft/index'
import type { ClusterState, ClusterStore } from '../../../playground/store/cluster-store'
import { currentTermOf, logOf } from '../../../core/world/queries'
import type { ServerSlot } from '../../../core/world/world'
import { WorldColours } from '../../picture/scene/WorldColours'
import { RunScene } from '../scene/RunScene'
import { eventRows, isAbout } from '../story/event-rows'
import { serverWhy } from '../inspector/server-words'
import { LogGrid } from '../scene/LogGrid'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { isDown, serverActions, type ServerSubject } from '../../actions/server-actions'
import { usePerform } from '../../actions/use-perform'
import { Problem } from '../../parts/Problem'
import { Fields, TermChip } from '../../parts/Section'
import { RoleGlyph } from '../../parts/server/RoleGlyph'
import { drawnRole, roleWord } from '../../parts/server/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './ServerWindow.module.css'

/** How often the window is drawn at most, in milliseconds. */
const restMs = 100

/** One server, large enough to be read from the back of a lecture hall. */
export function ServerWindow({ id }: { readonly id: ServerId }) {
  const { clusterStore } = useStores()
  const world = useFrameStore(clusterStore, (state) => state.world, restMs)
  const slot = world?.servers[id]
  useEffect(() => keepTitle(clusterStore, id), [clusterStore, id])
  if (world === null || slot === undefined)
    return (
      <main className={styles.window}>
        <h1>{id}</h1>
        <p>is not in the cluster that runs now.</p>
      </main>
    )
  return (
    <RunScene>
      <WorldColours>
        <main className={styles.window}>
          <Head slot={slot} />
          {slot.server === null ? (
            <Crashed world={world} slot={slot} />
          ) : (
            <>
              <Numbers slot={slot} />
              <Latest id={id} />
            </>
          )}
          <LogGrid size="slide" only={id} />
          {slot.server !== null && <Values of={slot.server.store.values} />}
        </main>
      </WorldColours>
    </RunScene>
  )
}

function wordOf(slot: ServerSlot): string {
  return roleWord({ status: slot.status, role: drawnRole(slot) })
}

/** Keeps the server's role in the title, also while the tab is hidden and draws nothing. */
function keepTitle(store: ClusterStore, id: ServerId): () => void {
  const write = ({ world }: ClusterState) => {
    const slot = world?.servers[id]
    const title = slot === undefined ? id : `${id} ${wordOf(slot)}`
    if (document.title !== title) document.title = title
  }
  write(store.getState())
  return store.subscribe(write)
}

function Head({ slot }: { readonly slot: ServerSlot }) {
  return (
    <header className={styles.head}>
      <RoleGlyph role={drawnRole(slot)} size={64} />
      <h1>{slot.id}</h1>
      <p>{wordOf(slot)}</p>
      <TermChip term={currentTermOf(slot)} />
    </header>
  )
}

function Crashed({ world, slot }: ServerSubject) {
  const { perform, problem } = usePerform()
  return (
    <div className={styles.crashed}>
      <p>{serverWhy(world, slot)}</p>
      {isDown(slot) && (
        <ActionButton
          className="btn ink"
          offer={offerOf(serverActions.crashOrRestart, { world, slot })}
          perform={perform}
        />
      )}
      <Problem text={problem} />
    </div>
  )
}

function Numbers({ slot }: { readonly slot: ServerSlot }) {
  const raft = slot.server?.raft
  return (
    <Fields
      className={styles.numbers}
      of={[
        ['voted for', raft?.votedFor ?? '–'],
        ['log ends at', lastIndex(logOf(slot))],
        ['commit index', raft?.commitIndex ?? 0],
      ]}
    />
  )
}

/** What the server did last. */
function Latest({ id }: { readonly id: ServerId }) {
  const { clusterStore } = useStores()
  const recent = useFrameStore(clusterStore, (state) => state.recent, restMs)
  // One step may have more sentences than that.
  const rows = eventRows(recent, isAbout({ type: 'server', server: id }), 2).slice(0, 2)
  return (
    <ol className={styles.latest} aria-label="What it did last">
      {rows.map(({ key, sentence }) => (
        <li key={key} className="ellipsis">
          {sentence.text}
        </li>
      ))}
    </ol>
  )
}

const mostValues = 12

function Values({ of }: { readonly of: PersistentMap<string> }) {
  const some: string[] = []
  for (const [key, value] of entries(of)) {
    if (some.length === mostValues) break
    some.push(`${quoteIfNeeded(key)}=${quoteIfNeeded(value)}`)
  }
  return (
    <ul className={styles.values} aria-label="Values">
      {some.toSorted().map((value) => (
        <li key={value} translate="no">
          {value}
        </li>
      ))}
    </ul>
  )
}
