import { expect, type BrowserContext } from '@playwright/test'

import { RaftPage } from './raft-page'

/** Slow enough that a busy machine causes few elections. */
const address = './?speed=0.25#/sandbox'

/** A person in the sandbox, who remembers what the browser should still have. */
export class Visitor {
  /** The acknowledged writes of the line in which the visitor acts. */
  private keys: readonly string[] = []
  private count = 0
  private raft: RaftPage
  private readonly launch: () => Promise<BrowserContext>

  constructor(raft: RaftPage, launch: () => Promise<BrowserContext>) {
    this.raft = raft
    this.launch = launch
  }

  async arrive(): Promise<void> {
    await this.raft.visit(address)
    await this.raft.untilApi()
    await this.untilApplied()
  }

  /** Types a put, and waits for its answer. */
  async write(size: number): Promise<void> {
    const key = `k${++this.count}`
    await this.raft.screen.command(`put ${key} ${'v'.repeat(size)}`)
    await this.raft.debug.untilPresent()
    await this.raft.play()
    await expect.poll(() => this.answeredKeys()).toContain(key)
    this.keys = [...this.keys, key]
  }

  /** Too much for the copy that a page leaves when it ends. */
  async writeMegabytes(): Promise<void> {
    for (let i = 0; i < 36; i++) {
      const key = `k${++this.count}`
      await expect
        .poll(() => this.raft.askToPut(key, key.padEnd(60_000, 'v')))
        .toMatchObject({ type: 'done' })
      this.keys = [...this.keys, key]
    }
  }

  /** Writes twice, goes back to before the second write, and writes there. */
  async writeInPast(size: number): Promise<void> {
    await this.write(1)
    const { keys } = this
    const { event } = await this.raft.debug.where()
    await this.write(1)
    await this.raft.debug.goTo(event)
    this.keys = keys
    await this.write(size)
  }

  async rename(): Promise<void> {
    await this.raft.debug.openBranches()
    await this.raft.debug.rename((await this.names()).own, `name ${++this.count}`)
  }

  /** Ends the page at once, opens the sandbox again, and checks what it has. */
  async leaveAndReturn(how: 'reload' | 'close' | 'kill'): Promise<void> {
    const before = await this.names()
    if (how === 'reload') await this.raft.page.reload()
    else if (how === 'close') await this.closeTab()
    else await this.killBrowser()
    await this.raft.untilApi()
    expect(await this.untilApplied()).toEqual(this.keys.toSorted())
    const after = await this.names()
    expect(after.own).toBe(before.own)
    expect(after.others).toMatchObject(before.others)
    expect(Object.values(after.others)).not.toContain(after.own)
    await this.raft.audit()
  }

  private async closeTab(): Promise<void> {
    const next = new RaftPage(await this.raft.page.context().newPage())
    await next.page.goto('./icon.svg')
    await this.raft.close()
    await next.untilFree()
    this.raft = next
    await next.visit(address)
  }

  private async killBrowser(): Promise<void> {
    const context = this.raft.page.context()
    const devtools = await context.browser()?.newBrowserCDPSession()
    const found = await devtools?.send('SystemInfo.getProcessInfo')
    const closed = context.waitForEvent('close')
    process.kill(found?.processInfo.find(({ type }) => type === 'browser')?.id ?? NaN, 'SIGKILL')
    await closed
    this.raft = new RaftPage(await (await this.launch()).newPage())
    await this.raft.visit(address)
  }

  private answeredKeys(): Promise<readonly string[]> {
    return this.raft.page.evaluate(async () =>
      (await window.raft.history()).flatMap(({ response, operation }) =>
        response !== null && operation.type === 'put' ? [operation.key] : [],
      ),
    )
  }

  /** Resolves with the keys, once all servers have applied their logs. */
  private async untilApplied(): Promise<readonly string[]> {
    await this.raft.play()
    const { servers } = await this.raft.untilConverged()
    return Object.keys(servers[0]?.values ?? {}).toSorted()
  }

  /** The names under Branches: that of the visitor's line, and the others by their ids. */
  private async names(): Promise<{ own: string; others: Record<string, string> }> {
    await this.raft.debug.openBranches()
    const { branch } = await this.raft.debug.where()
    await expect(this.raft.debug.list.locator(`[data-branch="${branch}"]`)).toBeVisible()
    const rows = await this.raft.debug.list
      .locator('[data-branch]')
      .evaluateAll((items) =>
        items.map((item) => [
          item.dataset['branch'] ?? '',
          item.querySelector('b')?.textContent ?? '',
        ]),
      )
    const { [branch]: own = '', ...others }: Record<string, string> = Object.fromEntries(rows)
    return { own, others }
  }
}
