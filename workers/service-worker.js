/*
 * Keeps a copy of the site, so that it works without a network after the first visit. The build puts the names of the
 * app's `files`, the site's `extras` and its `version` above this text (`scripts/site-build.ts`).
 */

/* global files, extras, version */
const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self))
const { clients } = worker

/** Other copies of the site may be under the same origin. */
const ours = `raft-playground ${new URL(worker.registration.scope).pathname} `
const slowMs = 3000
const maxRedirects = 20
const isWebKit = /AppleWebKit(?!.*Chrome\/)/.test(navigator.userAgent)

worker.addEventListener('install', (event) => {
  void worker.skipWaiting()
  // A host may leave out the extras, such as the article.
  event.waitUntil(Promise.all([...files.map(keep), Promise.allSettled(extras.map(keep))]))
})

worker.addEventListener('activate', (event) => {
  // The page of the first visit gets the HTTP interface, too.
  event.waitUntil(Promise.all([deleteOldVersions(), clients.claim()]))
})

worker.addEventListener('fetch', (event) => {
  const { method, url } = event.request
  if (url.startsWith(`${worker.registration.scope}api/v1/`)) event.respondWith(answerApi(event))
  else if (method === 'GET') event.respondWith(answer(event.request))
})

/** Takes over a page that a hard reload has loaded past this worker, or tells a page its id. */
worker.addEventListener('message', (event) => {
  if (event.data === 'claim') event.waitUntil(clients.claim())
  else if (event.source instanceof Client) event.ports[0]?.postMessage(event.source.id)
})

/** @param {FetchEvent} event */
async function answerApi({ clientId, request }) {
  const { url, method, headers, redirect } = request
  const forwarded = { url, method, headers: [...headers], body: await request.arrayBuffer() }
  // WebKit drops the body when it follows a service worker's redirect, so this worker follows it instead.
  const followsHere = isWebKit && redirect === 'follow' && forwarded.body.byteLength > 0
  for (let redirects = 0; redirects <= maxRedirects; redirects++) {
    const response = await askPage(clientId, forwarded)
    if (response.status !== 307 || !followsHere) return response
    forwarded.url = new URL(response.headers.get('Location') ?? '', url).href
  }
  return Response.error()
}

/**
 * Forwards a request to the page that sent it, or to another one if that runs no cluster (`src/playground/api/serve-api.ts`).
 *
 * @param {string} clientId
 * @param {object} forwarded
 */
async function askPage(clientId, forwarded) {
  const { held = [] } = await navigator.locks.query()
  const pages = (await clients.matchAll()).filter(({ id }) =>
    held.some(({ name }) => name === `raft-http/${id}`),
  )
  const page = pages.find(({ id }) => id === clientId) ?? pages[0]
  if (page === undefined) {
    const error = 'No open page of this site runs a cluster.'
    return Response.json(
      { error },
      { status: 503, headers: { ...noAnswer.headers, 'Retry-After': '1' } },
    )
  }
  const { port1, port2 } = new MessageChannel()
  const over = new AbortController()
  const answered = new Promise((resolve) => (port1.onmessage = resolve))
  // The lock is free once the page is closed.
  const closed = navigator.locks
    .request(`raft-http/${page.id}`, { signal: over.signal }, () => ({ data: noAnswer }))
    .catch(() => answered)
  page.postMessage(forwarded, [port2])
  const { data } = await Promise.race([answered, closed])
  over.abort()
  return new Response(data.body, data)
}

const noAnswer = {
  status: 504,
  headers: { 'Content-Type': 'application/json', 'X-Content-Type-Options': 'nosniff' },
  body: '{"error":"The page that runs the cluster was closed, so the outcome is unknown."}',
}

/** @param {string} file */
async function keep(file) {
  // The page has loaded most assets already, and their names change with their content. Of other files, the browser's
  // own cache may still have an older version.
  const response = await fetch(file, { cache: file.startsWith('assets/') ? 'default' : 'reload' })
  if (!response.ok) throw new Error(`${file}: status ${response.status}`)
  const cache = await caches.open(ours + version)
  // A copy, because browsers refuse to navigate to a response that was redirected.
  await cache.put(cacheKey(file), new Response(await response.blob(), response))
}

/**
 * `index.html` is the folder's page, and some hosts show `article.html` as `article`.
 *
 * @param {string} address
 */
function cacheKey(address) {
  const { origin, pathname } = new URL(address, worker.registration.scope)
  return origin + pathname.replace(/(index)?\.html$/, '')
}

/**
 * The names in `assets/` change with their content. All other files are asked for again.
 *
 * @param {Request} request
 */
async function answer(request) {
  const stored = caches
    .match(cacheKey(request.url), { cacheName: ours + version, ignoreVary: true })
    .catch(() => null)
  if (request.url.startsWith(`${worker.registration.scope}assets/`))
    return (await stored) ?? fetch(request)
  const fresh = fetch(request).catch(() => Response.error())
  const found = await Promise.race([fresh, new Promise((resolve) => setTimeout(resolve, slowMs))])
  // The visitor has to see a redirect, which is opaque, and a request to log in.
  if (found?.ok || found?.type.startsWith('opaque') || found?.status === 401) return found
  return (await stored) ?? fresh
}

async function deleteOldVersions() {
  for (const name of await caches.keys())
    if (name.startsWith(ours) && name !== ours + version) await caches.delete(name)
}
