import { serversOf } from '../../../core/world/queries'
import { clusterActions } from '../../actions/cluster-actions'
import { usePerform } from '../../actions/use-perform'
import styles from '../../parts/Controls.module.css'
import { Section, Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { ClusterButton } from './ClusterButton'
import { ServerControl } from './ServerControl'

/** A button for each server that crashes or restarts it. */
export function ServersSection() {
  const { clusterStore } = useStores()
  const { perform, problem } = usePerform()
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  return (
    <Section title="Crash or restart a server">
      <div className={styles.serverButtons}>
        {servers.map((id) => (
          <ServerControl key={id} id={id} perform={perform} />
        ))}
      </div>
      <Problem text={problem} />
    </Section>
  )
}

/** Buttons for the leader, and for all servers at once. */
export function CrashButtons() {
  const { clusterStore } = useStores()
  const { perform, problem } = usePerform()
  const hasWorld = useFrameStore(clusterStore, ({ world }) => world !== null)
  if (!hasWorld) return null
  return (
    <>
      <div className={styles.row}>
        <ClusterButton action={clusterActions.crashLeader} perform={perform} />
        <ClusterButton action={clusterActions.crashAll} perform={perform} />
        <ClusterButton action={clusterActions.restartAll} perform={perform} />
      </div>
      <Problem text={problem} />
      <p className={styles.say}>Select a server to freeze it, time it out or damage its disk.</p>
    </>
  )
}
