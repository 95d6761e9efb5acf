import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'

import { expect, it } from 'vitest'

const source = readFileSync(new URL('../workers/service-worker.js', import.meta.url), 'utf8')
const scope = 'https://example.org/raft/'

/** The addresses in each cache, by the cache's name. */
type Caches = Map<string, Set<string>>
type Listener = (event: { waitUntil(work: Promise<unknown>): void }) => void

function cacheStorageOver(stored: Caches): object {
  return {
    async open(name: string) {
      const addresses = stored.get(name) ?? new Set()
      stored.set(name, addresses)
      return { put: async (address: string) => void addresses.add(address) }
    },
    match: async (address: string, { cacheName }: { cacheName: string }) =>
      stored.get(cacheName)?.has(address) ? new Response() : undefined,
    delete: async (name: string) => stored.delete(name),
  }
}

/** Installs a version from a host that lacks one file. Settles as the install does, once all downloads have ended. */
async function install(stored: Caches, version: string, missing?: string): Promise<void> {
  const listeners = new Map<string, Listener>()
  const nextTask = () => new Promise((resolve) => setImmediate(resolve))
  runInNewContext(source, {
    files: ['index.html', 'assets/app.js'],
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
      return { ok: true, status: 200, blob: async () => file }
    },
    URL,
    Response,
  })
  const installed = new Promise((waitUntil) => listeners.get('install')?.({ waitUntil }))
  try {
    await installed
  } finally {
    await nextTask()
  }
}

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
