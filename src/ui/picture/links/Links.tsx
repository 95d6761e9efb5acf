import { serverId } from '../../../core/raft/index'
import { clientId, type Peer } from '../../../core/server/messages'
import { LinkLine } from './LinkLine'
import styles from './LinkLine.module.css'
import { useStage } from '../layout/stage-context'

/** All links, drawn below the servers, with their list for keyboards and screen readers. */
export function Links() {
  const { layout } = useStage()
  return (
    <svg className={styles.layer} aria-hidden="true">
      {[...layout.clients.keys()].flatMap((client) =>
        [...layout.servers.keys()].map((server) => (
          <LinkLine
            key={`${client}-${server}`}
            a={peerOf(client)}
            b={peerOf(server)}
            isClientLink
          />
        )),
      )}
      {layout.links.map(({ a, b }) => (
        <LinkLine key={`${a}-${b}`} a={a} b={b} isClientLink={false} />
      ))}
    </svg>
  )
}

/** Converts the text of an id back to an id. */
export function peerOf(name: string): Peer {
  return name.startsWith('S') ? serverId(name) : clientId(name)
}
