import { expect, type JSHandle } from '@playwright/test'

import type { RaftApi } from '../../src/playground/api/window-raft'
import type { RaftPage, RaftState } from './raft-page'

/** What a script can read of the run that is shown. */
export interface Seen {
  readonly mode: RaftState['mode']
  /** The values of each server. */
  readonly values: readonly Readonly<Record<string, string>>[]
  readonly isOwnShown: boolean
  readonly isOwnLive: boolean
}

/** A script that takes `window.raft` once, and keeps that reference while the page changes. */
export class Script {
  /** The id of the own branch when the script began. */
  readonly own: string
  readonly api: JSHandle<RaftApi>

  private constructor(api: JSHandle<RaftApi>, own: string) {
    this.api = api
    this.own = own
  }

  static async start({ page }: RaftPage): Promise<Script> {
    const api = await page.evaluateHandle(() => window.raft)
    return new Script(api, await api.evaluate((raft) => raft.debug.state().own))
  }

  /** Follows an address within the site, without a page load. */
  async go(fragment: string): Promise<void> {
    await this.api.evaluate((_, hash) => void (location.hash = hash), fragment)
  }

  where(): Promise<ReturnType<RaftApi['where']>> {
    return this.api.evaluate((raft) => raft.where())
  }

  seen(): Promise<Seen> {
    return this.api.evaluate((raft) => {
      const { mode, servers } = raft.state()
      const { own, live } = raft.debug.state()
      const values = servers.map((server) => server.values)
      return { mode, values, isOwnShown: raft.where().branch === own, isOwnLive: live === own }
    })
  }

  async untilSeen(wanted: Seen): Promise<void> {
    await expect.poll(() => this.seen(), { intervals: [50] }).toEqual(wanted)
  }

  /** Expects that the own branch has the id that it began with, and is among the branches. */
  async expectOwnKept(): Promise<void> {
    expect(await this.api.evaluate((raft) => raft.debug.state().own)).toBe(this.own)
    expect((await this.where()).branches.map(({ id }) => id)).toContain(this.own)
  }
}
