import type { Page } from '@playwright/test'

import type { RequestResult } from '../../src/runtime/cluster/cluster'
import type { Load } from '../../kit/playwright/load'
import { sleep } from './sleep'

/**
 * Causes failures that are hard for the cluster: crashes right after an acknowledgement, repeated crashes under
 * load, full disks.
 */
export class Storm {
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  /** Removes IndexedDB from pages opened from now on, as some private modes do. */
  async withoutIndexedDb(): Promise<void> {
    await this.page.addInitScript(() => {
      Object.defineProperty(window, 'indexedDB', { value: undefined })
    })
  }

  /**
   * Crashes all servers in the same task in which the acknowledgement arrives. Only what was on the disks by
   * then is left.
   */
  async putAndCrashAll(key: string, value: string): Promise<RequestResult> {
    return this.page.evaluate(
      async ([k, v]) => {
        // Not `raft.put`: it also waits until the page shows the result, and by then more followers would have
        // the entry.
        const asked = { type: 'put', key: k, value: v, server: null, mode: null, as: null } as const
        const outcome = await window.raft.debug.request(asked)
        const all = window.raft.state().servers.map(({ id }) => window.raft.crash(id))
        await Promise.all(all)
        return outcome
      },
      [key, value] as const,
    )
  }

  /** Puts large values until a server's disk is full. Returns the acknowledged ones. */
  async putUntilDiskIsFull(): Promise<readonly (readonly [string, string])[]> {
    return this.page.evaluate(async () => {
      const acknowledged: (readonly [string, string])[] = []
      const isFull = () => window.raft.state().notices.some((text) => text.includes('full'))
      const full = window.raft.until(isFull, { timeoutMs: 60_000 })
      for (let i = 0; !isFull(); i++) {
        const [key, value] = [`big-${i}`, 'v'.repeat(60_000)]
        const put = window.raft.ask.put(key, value).then(({ type }) => {
          if (type === 'done') acknowledged.push([key, value])
        })
        await Promise.race([put, full])
      }
      return acknowledged
    })
  }

  /**
   * Repeatedly crashes and restarts a server, in every second round the leader. Some commands must be
   * acknowledged between a crash and its restart, so the cluster has to work in every round.
   */
  async crashAndRestart({ rounds, load }: { readonly rounds: number; readonly load: Load }) {
    for (let round = 0; round < rounds; round++) {
      const victim = await this.page.evaluate(async (n) => {
        const wanted = n % 2 === 0 ? 'leader' : 'follower'
        const isWanted = ({ role }: { readonly role: string }) => role === wanted
        const { servers } = await window.raft.until((state) => state.servers.some(isWanted))
        const found = servers.filter(isWanted)
        const id = found[n % found.length]?.id ?? ''
        await window.raft.crash(id)
        return id
      }, round)
      await load.untilAcknowledged(3)
      await this.page.evaluate((id) => window.raft.restart(id), victim)
    }
  }

  /** Throws an error in a server's thread. */
  async throwIn(server: string, message: string): Promise<void> {
    for (const worker of this.page.workers()) {
      // A worker may end meanwhile.
      await worker
        .evaluate(
          ([name, text]) => {
            if (self.name !== name) return
            queueMicrotask(() => {
              throw new Error(text)
            })
          },
          [`raft-server-${server}`, message] as const,
        )
        .catch(() => null)
    }
  }

  async restartAllThatAreDown(): Promise<void> {
    await this.page.evaluate(async () => {
      const { raft } = window
      // A pause waits for the writes that may still fail. Servers that run refuse the restart.
      await raft.pause()
      await Promise.allSettled(raft.state().servers.map(({ id }) => raft.restart(id)))
      await raft.play()
    })
  }

  /** Suspends the page for this long, like a closed laptop. */
  sleepAndWake({ seconds }: { readonly seconds: number }): Promise<void> {
    return sleep(this.page, seconds)
  }
}
