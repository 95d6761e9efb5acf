import { createRoot } from 'react-dom/client'

import { nameSite } from '../../../runtime/adapters/site-indexeddb'
import type { Cluster, ClusterEvent } from '../../../runtime/cluster/cluster'
import { createSubscribers } from '../../../runtime/cluster/subscribers'
import { mirroredCluster } from '../../../runtime/cluster/windows/mirrored-cluster'
import { openWindow, type WindowState } from '../../../runtime/cluster/windows/open-window'
import { hasWindows } from '../../../runtime/cluster/windows/switchboard'
import { serverId } from '../../../core/raft/index'
import { PlainPage } from '../../parts/PlainPage'
import { StoresContext, openStores, type Stores } from '../../parts/stores'
import { ServerWindow } from './ServerWindow'
import styles from './ServerWindow.module.css'

/** Shows the window of the server that the address names with `?server=`, and runs the server in it. */
export async function openServerWindow(root: HTMLElement, address: URL): Promise<void> {
  const id = serverId(address.searchParams.get('server') ?? '')
  const name = address.searchParams.get('cluster') ?? 'main'
  const site = await nameSite(new URL('.', address).pathname)
  const drawn = createRoot(root)
  const subscribers = createSubscribers()
  let stores: Stores | null = null
  let state: WindowState = 'alone'
  let ask: Cluster['request']

  function draw(): void {
    if (stores !== null && state === 'joined')
      return drawn.render(
        <StoresContext value={stores}>
          <ServerWindow id={id} />
        </StoresContext>,
      )
    document.title = `${id} – Raft playground`
    const { title, text } = state === 'taken' ? taken : alone
    const home = new URL(address)
    home.searchParams.delete('server')
    const way =
      state === 'taken' ? null : { words: 'Open the cluster', address: home.href, isNewTab: true }
    drawn.render(
      <div className={styles.late}>
        <PlainPage title={`${id} ${title}`} text={text} way={way} />
      </div>,
    )
  }

  function hear(event: ClusterEvent): void {
    if (stores !== null || event.type !== 'world') return subscribers.tell(event)
    const cluster = mirroredCluster(event.world, {
      request: (request) => ask(request),
      subscribe(listener) {
        listener(event)
        return subscribers.add(listener)
      },
    })
    stores = openStores(cluster, {})
    draw()
  }

  if (!hasWindows) {
    const text = 'This browser can’t connect its tabs. Open the cluster, and the server runs there.'
    return drawn.render(<PlainPage title={`${id} can’t run here.`} text={text} way={null} />)
  }
  await openWindow(`${site ?? ''}${name}`, id, {
    onState(now, request) {
      state = now
      ask = request
      draw()
    },
    onEvent: hear,
  })
}

const taken = {
  title: 'runs in another window.',
  text: 'When you close that window, the server starts here from its disk.',
}
const alone = {
  title: 'waits for its cluster.',
  text: 'The page that runs the cluster is closed. Open it, and the server starts here from its disk.',
}
