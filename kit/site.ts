import { once } from 'node:events'
import {
  createServer,
  type IncomingMessage,
  type RequestListener,
  type ServerResponse,
} from 'node:http'
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'

import sirv from 'sirv'

/** The built page, served from this computer. */
export interface Site {
  /** `http://127.0.0.1:4173/` */
  readonly address: string
  close(): Promise<void>
}

/** Serves the page of this package, and `routes` beside it. Without a port, a free one is chosen. */
export async function serveSite(
  port = 0,
  host = '127.0.0.1',
  routes: ReadonlyMap<string, RequestListener> = new Map(),
): Promise<Site> {
  const serve = sirv(fileURLToPath(new URL('../dist/', import.meta.url)))
  const server = createServer((request, response) => {
    guardFileTransfer(request, response)
    serve(request, response, () => {
      const route = routes.get(request.url ?? '')
      if (route !== undefined) return route(request, response)
      response.statusCode = 404
      response.end('There is no such page.')
    })
  })
  await once(server.listen(port, host), 'listening')
  const { port: own } = server.address() as AddressInfo
  return {
    address: `http://${host}:${own}/`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        server.closeAllConnections()
      }),
  }
}

/** sirv throws for a range that ends before it begins, misreads others, and doesn't watch the file that it sends. */
function guardFileTransfer({ headers }: IncomingMessage, response: ServerResponse): void {
  const [, first, last] = /^bytes=(\d+)-([1-9]\d*)?$/.exec(headers.range ?? '') ?? []
  // A server may ignore a range, and send the whole file (RFC 9110 §14.2).
  if (first === undefined || Number(first) > Number(last ?? Infinity)) delete headers.range
  response.once('pipe', (file) => {
    file.once('error', () => response.destroy())
    response.once('close', () => file.destroy())
  })
}
