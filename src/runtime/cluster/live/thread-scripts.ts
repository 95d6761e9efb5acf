// oxlint-disable import/default -- Vite answers with the address of the built script.
import checker from '../../../../workers/checker.worker.ts?worker&url'
import cluster from '../../../../workers/cluster.worker.ts?worker&url'

const addresses = { cluster, checker }
/** The object URLs of the copies. */
const copies = new Map<string, string>()
/** The latest worker of each name. */
const workers = new Map<string, Worker>()

export function startThread(script: keyof typeof addresses, name: string): Worker {
  const copy = copies.get(script)
  // A frame with an opaque origin can start a copy only as a classic script.
  const type = copy === undefined ? 'module' : 'classic'
  const worker = new Worker(copy ?? addresses[script], { type, name })
  workers.set(name, worker)
  addEventListener('pagehide', terminateIfCached)
  return worker
}

/**
 * WebKit keeps a page in its back/forward cache although its frozen workers hold locks, so the next page's servers would
 * wait for ever. If the user comes back, the page starts again from the disks, which may have changed by then.
 */
function terminateIfCached({ persisted }: PageTransitionEvent): void {
  if (!persisted) return
  for (const worker of workers.values()) worker.terminate()
  addEventListener('pageshow', () => location.reload(), { once: true })
}

/**
 * Copies the workers' scripts into memory. From then on servers can restart without a network, and
 * after a new version of the site has replaced the files. Rejects if a script cannot be loaded.
 */
export async function keepThreadScripts(): Promise<void> {
  // In development a script consists of many files.
  if (import.meta.env.DEV || !(await canStartCopies())) return
  for (const [script, address] of Object.entries(addresses))
    copies.set(script, await copyScript(address))
}

/** The object URL of a copy, to be started as a classic script. */
export async function copyScript(address: string): Promise<string> {
  const response = await fetch(address)
  if (!response.ok) throw new Error(`${address} did not arrive.`)
  // The block and strict mode give a classic script the semantics of a module.
  const parts = ['"use strict";{', await response.text(), '\n}']
  return scriptUrl(parts)
}

/** A host's Content-Security-Policy may forbid workers from `blob:` addresses. */
function canStartCopies(): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = new Worker(scriptUrl(['postMessage(0);close()']))
    probe.onmessage = () => resolve(true)
    probe.onerror = () => resolve(false)
  })
}

function scriptUrl(parts: string[]): string {
  return URL.createObjectURL(new Blob(parts, { type: 'text/javascript' }))
}
