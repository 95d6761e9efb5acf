/*
 * Keeps a copy of the site, so that it works without a network after the first visit. The build puts the names of the
 * app's `files`, those of its `tools`, the site's `extras` and its `version` above this text (`scripts/site-build.ts`).
 */

/* global files, tools, extras, version */
const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self))
const { clients } = worker

/** Other copies of the site may be under the same origin. */
const ours = `raft-playground ${new URL(worker.registration.scope).pathname} `
const slowMs = 3000
const maxRedirects = 20
const isWebKit = /AppleWebKit(?!.*Chrome\/)/.test(navigator.userAgent)

worker.addEventListener('install', (event) => {
  void worker.skipWaiting()
  event.waitUntil(install())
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

/** Takes over a page that a hard reload has loaded past this worker, keeps a tool, or tells a page its id. */
worker.addEventListener('message', (event) => {
  if (event.data === 'claim') event.waitUntil(clients.claim())
  else if (event.data?.keep in tools) event.waitUntil(keepTool(event.data.keep))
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

/** Fills this version's cache. A failed install leaves none, because it would count as the last earlier version. */
async function install() {
  const required = files.map(keep)
  // A host may leave out the extras, such as the article. All downloads must end first, or one would create the cache again.
  await Promise.allSettled([...required, ...extras.map(keep), keepOpenedTools()])
  try {
    await Promise.all(required)
  } catch (error) {
    // A complete cache belongs to the active worker, whose script differs but whose version is the same.
    if ((await missingOf(files)).length > 0) await caches.delete(ours + version)
    throw error
  }
}

/** A tool that was opened in an earlier version still works offline in this one. */
async function keepOpenedTools() {
  for (const tool of Object.keys(tools))
    if (await caches.match(cacheKey(`opened/${tool}`))) await keepTool(tool)
}

/**
 * Notes that a tool was opened, and keeps its files. Those that fail are tried again when it is next opened.
 *
 * @param {string} tool
 */
async function keepTool(tool) {
  const cache = await caches.open(ours + version)
  await cache.put(cacheKey(`opened/${tool}`), new Response())
  await Promise.allSettled((await missingOf(tools[tool] ?? [])).map(keep))
}

/** @param {readonly string[]} wanted */
async function missingOf(wanted) {
  const options = { cacheName: ours + version, ignoreVary: true }
  const copies = await Promise.all(wanted.map((file) => caches.match(cacheKey(file), options)))
  return wanted.filter((_, i) => copies[i] === undefined)
}

/** @param {string} file */
async function keep(file) {
  // The page has loaded most assets already, and their names change with their content. Of other files, the browser's
  // own cache may still have an older version.
  const isAsset = file.startsWith('assets/')
  const response = await fetch(file, { cache: isAsset ? 'default' : 'reload' })
  if (!response.ok) throw new Error(`${file}: status ${response.status}`)
  // Some hosts answer with the site's page for a file that a new version has removed.
  if (isAsset && response.headers.get('Content-Type')?.startsWith('text/html'))
    throw new Error(`${file} is gone.`)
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
 * The names in `assets/` change with their content, so the copy of any version will do. All other files are asked for
 * again.
 *
 * @param {Request} request
 */
async function answer(request) {
  const key = cacheKey(request.url)
  if (request.url.startsWith(`${worker.registration.scope}assets/`))
    return (await caches.match(key, { ignoreVary: true }).catch(() => null)) ?? fetch(request)
  const stored = caches
    .match(key, { cacheName: ours + version, ignoreVary: true })
    .catch(() => null)
  const fresh = fetchFresh(request).catch(() => Response.error())
  const found = await Promise.race([fresh, new Promise((resolve) => setTimeout(resolve, slowMs))])
  // The visitor has to see a redirect, which is opaque, and a request to log in.
  if (found?.ok || found?.type.startsWith('opaque') || found?.status === 401) return found
  return (await stored) ?? fresh
}

/**
 * Asks the host whether the browser's copy of one of the site's files is current, whatever its `max-age` is. GitHub
 * Pages sends ten minutes for every file.
 *
 * @param {Request} request
 */
function fetchFresh(request) {
  const isOurs = request.url.startsWith(worker.registration.scope)
  const mayBeStale = request.cache === 'default' || request.cache === 'force-cache'
  return isOurs && mayBeStale ? fetch(request, { cache: 'no-cache' }) : fetch(request)
}

/**
 * Deletes the copies of earlier versions, unless a page of that version is open. The last of them stays in any case,
 * for pages that hold no lock: frames, pages that are still starting, and those of releases without this lock.
 */
async function deleteOldVersions() {
  const names = await caches.keys()
  // The names are in the order of their creation.
  const earlier = names.filter((name) => name.startsWith(ours) && name !== ours + version)
  const scripts = await scriptsOfOpenPages()
  for (const cacheName of earlier.slice(0, -1)) {
    const copies = await Promise.all(scripts.map((script) => caches.match(script, { cacheName })))
    if (copies.every((copy) => copy === undefined)) await caches.delete(cacheName)
  }
}

/** Each page holds a lock that names the address of its app (`src/hosting.ts`). */
async function scriptsOfOpenPages() {
  const prefix = 'raft-app/'
  const { held = [] } = await navigator.locks.query()
  return held.flatMap(({ name = '' }) => (name.startsWith(prefix) ? name.slice(prefix.length) : []))
}
