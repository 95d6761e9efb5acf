import type { ServerId } from '../../../core/raft/index'
import { currentTermOf } from '../../../core/world/queries'
import { modeOf } from '../../../route'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { serverActions } from '../../actions/server-actions'
import { usePerform } from '../../actions/use-perform'
import { PanelHead } from '../../parts/PanelHead'
import { Problem } from '../../parts/Problem'
import { TermChip } from '../../parts/Section'
import { RoleGlyph } from '../../parts/server/RoleGlyph'
import { drawnRole, roleWord } from '../../parts/server/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { CauseChain } from './CauseChain'
import { serverWhy } from './server-words'
import { ServerActions } from './ServerActions'
import { ServerDisk } from './ServerDisk'
import { ServerMemory } from './ServerMemory'
import { ServerMore } from './ServerMore'
import styles from './ServerPanel.module.css'
import { useSteadyWorld } from './use-steady-world'

/** One server in two halves: its memory, which a crash empties, and its disk. The rest is folded. */
export function ServerPanel({ id }: { readonly id: ServerId }) {
  const { debugStore, viewStore } = useStores()
  const { perform, send, problem } = usePerform()
  const isPast = useFrameStore(debugStore, ({ moment }) => moment !== null)
  const hasMenu = useFrameStore(
    viewStore,
    ({ route, stage }) => modeOf(route) !== 'learn' && stage === 'ring',
  )
  const world = useSteadyWorld()
  const slot = world?.servers[id]
  if (world === null || slot === undefined) {
    return <PanelHead title={id}>is not in this cluster</PanelHead>
  }
  const role = drawnRole(slot)
  const subject = { world, slot }
  const crashOrRestart = offerOf(serverActions.crashOrRestart, subject)
  return (
    <div className={styles.server}>
      <div className={styles.top}>
        <PanelHead title={slot.id} icon={<RoleGlyph role={role} size={24} />}>
          <span>{roleWord({ status: slot.status, role })}</span>
          <TermChip term={currentTermOf(slot)} />
        </PanelHead>
        <p className={styles.why}>{serverWhy(world, slot)}</p>
      </div>
      {!hasMenu && <ServerActions subject={subject} perform={perform} />}
      <Problem text={problem} />
      <div className={styles.halves}>
        <ServerMemory slot={slot} isPast={isPast}>
          {hasMenu && (
            <ActionButton
              offer={{ ...crashOrRestart, label: `${crashOrRestart.label} ${id}` }}
              perform={perform}
            />
          )}
        </ServerMemory>
        <ServerDisk key={world.header.run} slot={slot} isPast={isPast} />
      </div>
      <ServerMore subject={subject} isPast={isPast} perform={perform} send={send} />
      <CauseChain selection={{ type: 'server', server: id }} />
    </div>
  )
}
