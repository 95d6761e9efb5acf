import { hasWindows } from '../../runtime/cluster/windows/switchboard'
import type { ServerId } from '../../core/raft/index'
import {
  addNotice,
  dismissNotices,
  windowsStore,
  type ClusterStore,
} from '../../playground/store/cluster-store'

/** How long new windows may take until the page says that there are none. */
const patienceMs = 15_000
/** About the height of a window's title and address. */
const titleBar = 64

/** Why the server can't move into a window of its own, or null if it can. */
export function whyNoPopOut(server: ServerId): string | null {
  if (!hasWindows) return 'This browser can’t connect windows.'
  if (!windowsStore.getState().isSandbox) return 'Only the sandbox’s servers can have windows.'
  return isOut(server) ? `${server} has a window of its own already.` : null
}

/**
 * Opens a tab for one server, or windows side by side for several. Each server moves there once its window is ready
 * (`serveWindows`). Without an opener, the browser gives a window a process of its own, but doesn't tell whether it has
 * blocked it.
 */
export function popOut(servers: readonly ServerId[], store: ClusterStore): void {
  const address = new URL(location.pathname, location.href)
  const cluster = new URL(location.href).searchParams.get('cluster')
  if (cluster !== null) address.searchParams.set('cluster', cluster)
  for (const [i, server] of servers.entries()) {
    address.searchParams.set('server', server)
    open(address, '_blank', `noopener${servers.length === 1 ? '' : tile(i, servers.length)}`)
  }
  warnUntilOpened(servers, store)
}

/** Names the servers whose windows are overdue. A window counts once it has opened, even late or only briefly. */
function warnUntilOpened(servers: readonly ServerId[], store: ClusterStore): void {
  let missing = servers.filter((server) => !isOut(server))
  let warning: string | null = null
  const update = () => {
    dismissNotices(store, ({ text }) => text === warning)
    if (missing.length === 0) return
    const way = 'If your browser has blocked it, allow pop-ups for this page, and try again.'
    warning = `No window has opened for ${missing.join(', ')}. ${way}`
    addNotice(store, warning)
  }
  const unsubscribe = windowsStore.subscribe(() => {
    if (!missing.some(isOut)) return
    missing = missing.filter((server) => !isOut(server))
    if (missing.length === 0) unsubscribe()
    if (warning !== null) update()
  })
  setTimeout(update, patienceMs)
}

/** The place of one of several windows that share the screen. */
function tile(i: number, count: number): string {
  const columns = Math.ceil(Math.sqrt(count))
  const width = Math.floor(screen.availWidth / columns)
  const height = Math.floor(screen.availHeight / Math.ceil(count / columns))
  const [left, top] = [(i % columns) * width, Math.floor(i / columns) * height]
  return `,popup,left=${left},top=${top},width=${width},height=${height - titleBar}`
}

function isOut(server: ServerId): boolean {
  return windowsStore.getState().servers.includes(server)
}
