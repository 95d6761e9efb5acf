import { leaderOf, serversOf } from '../../../core/world/queries'
import styles from '../../parts/Controls.module.css'
import { Section, Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { ServerControl } from './ServerControl'

/** A button for each server that crashes or restarts it. */
export function ServersSection() {
  const { clusterStore } = useStores()
  const { send, problem } = useRequest()
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  return (
    <Section title="Crash or restart a server">
      <div className={styles.serverButtons}>
        {servers.map((id) => (
          <ServerControl key={id} id={id} send={send} />
        ))}
      </div>
      <Problem text={problem} />
    </Section>
  )
}

/** Buttons for the leader, and for all servers at once. */
export function CrashButtons() {
  const { clusterStore } = useStores()
  const { send, problem } = useRequest()
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  const leader = useFrameStore(clusterStore, ({ world }) =>
    world === null ? null : leaderOf(world),
  )
  const down = useFrameStore(clusterStore, ({ world }) =>
    world === null
      ? []
      : serversOf(world).filter((id) => {
          const status = world.servers[id]?.status
          return status === 'down' || status === 'refused'
        }),
  )
  if (servers.length === 0) return null
  const up = servers.filter((id) => !down.includes(id))
  return (
    <>
      <div className={styles.row}>
        <button
          type="button"
          className={styles.small}
          disabled={leader === null}
          onClick={() => {
            if (leader !== null) send({ type: 'crash', server: leader, fault: null })
          }}
        >
          Crash leader
        </button>
        <button
          type="button"
          className={styles.small}
          disabled={up.length === 0}
          onClick={() =>
            send(...up.map((server) => ({ type: 'crash' as const, server, fault: null })))
          }
        >
          Crash all
        </button>
        <button
          type="button"
          className={styles.small}
          disabled={down.length === 0}
          onClick={() => send(...down.map((server) => ({ type: 'restart' as const, server })))}
        >
          Restart all
        </button>
      </div>
      <Problem text={problem} />
      <p className={styles.say}>Select a server to freeze it, time it out or damage its disk.</p>
    </>
  )
}
