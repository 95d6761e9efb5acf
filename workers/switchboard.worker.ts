import type { Introduction } from '../src/runtime/cluster/windows/introduction'

/**
 * Connects the page that runs a cluster with the windows of its servers. Tabs that did not open each other can only
 * exchange ports through a shared worker.
 */
const tabs = new Map<string, Introduction & { readonly port: MessagePort }>()

self.addEventListener('connect', (event) => {
  const [port] = (event as MessageEvent<unknown>).ports
  if (port === undefined) return
  port.onmessage = ({ data }: MessageEvent<Introduction>) => {
    const { cluster, server } = data
    // A tab that was closed stays here until another one takes its place. It answers nothing.
    tabs.set(`${cluster}/${server}`, { cluster, server, port })
    for (const other of tabs.values()) {
      if (other.cluster !== cluster || (other.server === null) === (server === null)) continue
      const { port1, port2 } = new MessageChannel()
      port.postMessage(null, [port1])
      other.port.postMessage(null, [port2])
    }
  }
})
