import { peerName } from '../../../core/explain/words'
import { clientId } from '../../../core/server/messages'
import { useStage } from '../layout/stage-context'
import { useGestures } from '../scene/SceneProvider'
import styles from './Clients.module.css'
import { useIsWrong, useShownCommands } from './ShownCommands'

/** More letters would reach the ring's links. */
const maxPerServer = 3

/** Each client's letter on the rim of the server that it asks. A click selects the link between them. */
export function ClientLetters() {
  const { select } = useGestures()
  const { layout } = useStage()
  const isWrong = useIsWrong()
  const views = useShownCommands() ?? []
  // Of several commands, one that waits gives the letter its colour.
  const inOrder = views.toSorted(
    (a, b) => Number(a.state === 'waiting') - Number(b.state === 'waiting'),
  )
  const letters = [
    ...new Map(inOrder.map((view) => [`${view.server} ${view.client}`, view])),
  ].toSorted(([a], [b]) => a.localeCompare(b))
  return letters.map(([key, view]) => {
    const { client, server } = view
    const place = letters
      .filter(([, other]) => other.server === server)
      .findIndex(([each]) => each === key)
    const at =
      server === null || place >= maxPerServer
        ? null
        : layout.dockOf(server, place, peerName(client).length)
    if (server === null || at === null) return null
    return (
      // oxlint-disable-next-line jsx-a11y/click-events-have-key-events -- A shortcut for the mouse. Keys reach the client by its line.
      <b
        key={key}
        className={`${styles.letter} ${styles.docked} nopan`}
        style={{ left: at.x, top: at.y }}
        translate="no"
        aria-hidden="true"
        data-owner={server}
        data-state={isWrong(view) ? 'wrong' : view.state}
        onClick={() => select({ type: 'link', a: clientId(client), b: server })}
      >
        {peerName(client)}
      </b>
    )
  })
}
