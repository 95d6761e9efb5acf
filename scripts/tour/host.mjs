// @ts-check
import { once } from 'node:events'
import { createServer } from 'node:http'

import sirv from 'sirv'

/**
 * A static host on this computer, whose behaviour a test can change at any time. Each one is an origin of its own.
 *
 * @typedef {object} Host
 * @property {string} address
 * @property {string | null} policy a Content-Security-Policy to send with every file
 * @property {string} cacheControl the header of that name for every file
 * @property {Record<string, string>} redirects from paths to their new addresses
 * @property {boolean} isOffline
 * @property {string[]} requests the paths that were asked for
 * @property {(folder: string) => void} deploy serves another folder from now on
 * @property {() => void} close
 */

/**
 * Serves a folder, and a page without the playground at `elsewhere`.
 *
 * @param {string} folder
 * @returns {Promise<Host>}
 */
export async function startHost(folder) {
  let serve = sirv(folder, { etag: true })
  const server = createServer((request, response) => {
    host.requests.push(request.url ?? '')
    const location = host.redirects[request.url ?? '']
    response.setHeader('Cache-Control', host.cacheControl)
    if (host.policy !== null) response.setHeader('Content-Security-Policy', host.policy)
    if (host.isOffline) response.destroy()
    else if (location !== undefined) response.writeHead(301, { location }).end()
    else if (request.url !== '/elsewhere') serve(request, response)
    else response.setHeader('Content-Type', 'text/html').end('<!doctype html><p>Elsewhere')
  })
  // Otherwise it may close an idle connection just when the browser uses it again.
  server.keepAliveTimeout = 0
  /** @type {Host} */
  const host = {
    address: `http://127.0.0.1:${await listen(server)}/`,
    policy: null,
    cacheControl: 'no-cache',
    redirects: {},
    isOffline: false,
    requests: [],
    deploy(next) {
      serve = sirv(next, { etag: true })
    },
    close: () => server.close().closeAllConnections(),
  }
  return host
}

/**
 * Listens on a free port, and returns it.
 *
 * @param {import('node:net').Server} server
 */
export async function listen(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return /** @type {import('node:net').AddressInfo} */ (server.address()).port
}
