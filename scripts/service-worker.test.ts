import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'

import { expect, it } from 'vitest'

const source = readFileSync(new URL('../workers/service-worker.js', import.meta.url), 'utf8')
const scope = 'https://example.org/raft/'

/** The addresses in each cache, by the cache's name. */
type Caches = Map<string, Set<string>>
type Listener = (event: { waitUntil(work: Promise<unknown>): void; data: unknown }) => void

function cacheStorageOver(stored: Caches): object {
  return {
    async open(name: string) {
      const addresses = stored.get(name) ?? new Set()
      stored.set(name, addresses)
      return { put: async (address: string) => void addresses.add(address) }
    },
    async match(address: string, { cacheName }: { cacheName?: string } = {}) {
      const searched = cacheName === undefined ? [...stored.values()] : [stored.get(cacheName)]
      return searched.some((cache) => cache?.has(address)) ? new Response() : undefined
    },
    delete: async (name: string) => stored.delete(name),
  }
}

/** Starts a version's worker on a host that lacks one file, and answers for `assets/gone.js` with its page. */
function startWorker(stored: Caches, version: string, missing?: string) {
  const listeners = new Map<string, Listener>()
  const nextTask = () => new Promise((resolve) => setImmediate(resolve))
  runInNewContext(source, {
    files: ['index.html', 'assets/app.js'],
    tools: { lab: ['assets/lab.js', 'assets/gone.js'], editors: ['assets/editor.js'] },
    extras: ['article.html'],
    version,
    self: {
      registration: { scope },
      skipWaiting() {},
      addEventListener: (type: string, listener: Listener) => listeners.set(type, listener),
    },
    navigator: { userAgent: '' },
    caches: cacheStorageOver(stored),
    async fetch(file: string) {
      if (file === missing) return { ok: false, status: 404 }
      // The other files arrive after the failure.
      await nextTask()
      const isPage = file.endsWith('.html') || file === 'assets/gone.js'
      return new Response(file, { headers: isPage ? { 'Content-Type': 'text/html' } : {} })
    },
    URL,
    Response,
  })
  /** Settles as the event does, once all downloads have ended. */
  return (type: string, data?: unknown) =>
    new Promise((waitUntil) => listeners.get(type)?.({ waitUntil, data })).finally(nextTask)
}

const install = (...worker: Parameters<typeof startWorker>) => startWorker(...worker)('install')

const versionsIn = (stored: Caches) => [...stored.keys()].map((name) => name.split(' ').at(-1))

it('a failed install leaves no cache', async () => {
  const stored: Caches = new Map()
  await install(stored, 'a')
  await expect(install(stored, 'b', 'assets/app.js')).rejects.toThrow('status 404')
  expect(versionsIn(stored)).toEqual(['a'])
})

it('a failed install keeps the cache that an installed worker has filled', async () => {
  const stored: Caches = new Map()
  await install(stored, 'a')
  await expect(install(stored, 'a', 'assets/app.js')).rejects.toThrow('status 404')
  expect(versionsIn(stored)).toEqual(['a'])
})

it('a missing extra does not fail the install', async () => {
  const stored: Caches = new Map()
  await install(stored, 'a', 'article.html')
  expect([...stored.values()]).toEqual([new Set([scope, `${scope}assets/app.js`])])
})

it('a tool is kept once it is opened, also by later versions, but not a page in place of its file', async () => {
  const stored: Caches = new Map()
  const assets = () =>
    [...stored.values()].map((cache) =>
      [...cache]
        .join(' ')
        .match(/\w+(?=\.js)/gu)
        ?.toSorted(),
    )
  const send = startWorker(stored, 'a')
  await send('install')
  expect(assets()).toEqual([['app']])
  await send('message', { keep: 'lab' })
  await install(stored, 'b')
  expect(assets()).toEqual([
    ['app', 'lab'],
    ['app', 'lab'],
  ])
})
