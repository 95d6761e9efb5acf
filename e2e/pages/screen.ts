import { AxeBuilder } from '@axe-core/playwright'
import { expect, type Locator, type Page, type Route } from '@playwright/test'

/** Finds things on the screen as a user does: by role and by name. */
export class Screen {
  readonly servers: Locator
  readonly leaders: Locator
  readonly crashed: Locator
  /** The state of the cluster in words, for screen readers. */
  readonly headline: Locator
  /** What screen readers are told. */
  readonly announced: Locator
  readonly commandLine: Locator
  readonly commandResult: Locator
  readonly commandTarget: Locator
  /** The rows of the list of commands, newest first, once More has opened it. */
  readonly commands: Locator
  readonly playback: Locator
  /** The lines of Figure 2 under Step. */
  readonly rules: Locator
  /** The large sentence of the time bar. */
  readonly sentence: Locator
  readonly verdicts: Locator
  readonly crashLeader: Locator
  readonly heading: Locator
  readonly caption: Locator
  readonly notices: Locator
  /** The notices that are no problems. */
  readonly infos: Locator
  readonly halves: Locator
  readonly logs: Locator
  /** The switch between the paper's Raft and that of etcd. */
  readonly inProduction: Locator
  private readonly page: Page
  private readonly stage: Locator

  constructor(page: Page) {
    const stage = page.getByRole('group', { name: 'Servers', exact: true })
    this.page = page
    this.stage = stage
    this.servers = stage.getByRole('button', { name: /^S\d, / })
    this.leaders = stage.locator('button[data-server][data-role="leader"]')
    this.crashed = stage.locator('button[data-server][data-role="down"]')
    this.headline = page.getByTestId('headline')
    this.announced = page.getByRole('status')
    this.commandLine = page.getByRole('textbox', { name: /^Command, for example/ })
    this.commandResult = page.locator('#command-result')
    this.commandTarget = page.getByRole('button', { name: /^Send: to / })
    this.commands = page.getByRole('list', { name: 'Commands' }).getByRole('button')
    this.playback = page.getByTestId('playback')
    this.rules = page.getByRole('region', { name: 'Rules' })
    this.sentence = page.getByTestId('sentence')
    this.verdicts = page.getByRole('list', { name: 'Verdicts' })
    this.crashLeader = page.getByRole('button', { name: 'Crash the leader' })
    this.heading = page.getByRole('heading', { level: 1 })
    this.caption = page.getByRole('region', { name: 'What happens' })
    this.halves = page.getByRole('list', { name: 'Joint consensus' }).getByRole('listitem')
    this.logs = page.getByRole('region', { name: 'Logs' })
    this.inProduction = page.getByRole('button', { name: 'Production', exact: true })
    this.infos = page.locator('[data-kind="info"]').getByRole('paragraph')
    this.notices = page.locator('[data-kind="problem"]').getByRole('paragraph')
  }

  server(id: string): Locator {
    return this.page.locator(`button[data-server="${id}"]`)
  }

  get crashedServers(): Locator {
    return this.servers.and(this.page.locator('[data-role="down"]'))
  }

  /** The links to the site's sections. */
  get sections(): Locator {
    return this.page.getByRole('navigation', { name: 'Site' }).getByRole('link')
  }

  link(a: string, b: string): Locator {
    return this.page.getByRole('button', { name: new RegExp(`^Link ${a}–${b}`) })
  }

  /** A message in flight, such as `S1 to S2`. */
  message(way: string): Locator {
    const list = this.page.getByRole('list', { name: 'Messages in flight' })
    return list.getByRole('button', { name: way })
  }

  /** The arrows of the shown step's messages. */
  get arrows(): Locator {
    return this.stage.locator('[data-arrow]')
  }

  entry(server: string, index: number): Locator {
    return this.page.locator(`[data-entry="${server}:${index}"]`)
  }

  /** The field after a server's last entry, in *Edit logs*. */
  endOfLog(server: string): Locator {
    return this.page.getByRole('textbox', { name: `Add to ${server}` })
  }

  /** The cell of an entry, while it is marked as just changed. */
  newCell(server: string, index: number): Locator {
    return this.entry(server, index).locator('[data-mark="new"]')
  }

  text(words: string | RegExp): Locator {
    // Not the announcement for screen readers, which has the same text.
    return this.page.getByText(words).and(this.page.locator(':not([data-announcer] *)'))
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true })
  }

  pageLink(name: string): Locator {
    return this.page.getByRole('link', { name, exact: true })
  }

  radio(name: string): Locator {
    return this.page.getByRole('radio', { name })
  }

  slider(name: string): Locator {
    return this.page.getByRole('slider', { name })
  }

  /** The values at the end of each log. */
  get values(): Locator {
    return this.logs.locator('[data-values]')
  }

  /** The cells of a server's log that show this command. */
  entriesWith(server: string, command: string): Locator {
    return this.logs.locator(`[data-entry^="${server}:"]`, { hasText: command })
  }

  /** A button in the row of tools. */
  tool(name: string | RegExp): Locator {
    return this.page
      .getByRole('group', { name: 'Tools' })
      .getByRole('button', { name, exact: true })
  }

  /** An item of the menu that is open. */
  item(name: string | RegExp): Locator {
    const named = { name, exact: true }
    return this.page.getByRole('menuitem', named).or(this.page.getByRole('menuitemradio', named))
  }

  /** Opens a menu of the tools, and chooses one of its items. */
  async choose(
    menu: 'Crash' | 'Partition' | 'Drop' | 'More',
    item: string | RegExp,
  ): Promise<void> {
    await this.selectServerOf(item)
    await this.tool(menu).click()
    await this.item(item).click()
  }

  /** Chooses an item of a menu in the bar of What if… */
  async act(menu: 'Write' | 'Crash' | 'Cut' | 'More', item: string | RegExp): Promise<void> {
    await this.selectServerOf(item)
    await this.actions.getByRole('button', { name: menu, exact: true }).click()
    await this.item(item).click()
  }

  /** A menu has "Crash S2" only while S2 is selected. */
  private async selectServerOf(item: string | RegExp): Promise<void> {
    const id = /^(?:Crash|Restart|Isolate|Reconnect) (S\d)$/u.exec(String(item))?.[1]
    if (id === undefined) return
    // A still has the same servers.
    const server = this.page.locator('#root').locator(this.server(id))
    if ((await server.getAttribute('aria-pressed')) !== 'true') await server.click()
  }

  /** Begins a “what if” of the demo that is shown, and waits for its history entry, which may come after its picture. */
  async whatIfCrashes(server: string): Promise<void> {
    // A still's button may give way to the app's between the focus and the key, which then turns the page.
    await this.page.locator('#root').locator(this.button('What if…')).press('Enter')
    await this.act('Crash', `Crash ${server}`)
    await expect(this.page).toHaveURL(/[?&]try=/u)
  }

  /** The four menus of What if… */
  get actions(): Locator {
    return this.page.getByRole('group', { name: 'Actions' })
  }

  /** Waits until a demo's picture has reached the slide with this sentence. */
  async expectSlide(words: RegExp): Promise<void> {
    await expect(this.sentence).toHaveText(words)
    await expect(this.page.locator('#root [data-sentence]')).toHaveAttribute('aria-busy', 'false')
  }

  /** Chooses an action in a server's menu on the stage, which may be behind More. */
  async actOn(server: string, action: string): Promise<void> {
    await this.openMenuOf(server)
    await this.button(`${action}: ${server}`).click()
  }

  async openMenuOf(server: string): Promise<void> {
    await this.server(server).click()
    await this.button(`More: ${server}`).click()
  }

  /** Lets the command line send to this server only. */
  async sendTo(server: string): Promise<void> {
    await this.commandTarget.click()
    await this.item(`${server} only`).click()
  }

  async showView(name: 'Ring' | 'Space-time' | 'History' | 'Compare'): Promise<void> {
    await this.button(/^View: /).click()
    await this.item(name).click()
  }

  /** Brings a panel below the logs to the front. */
  async showPanel(name: string): Promise<void> {
    await this.page.getByRole('tab', { name, exact: true }).click()
  }

  /** The steps of the story with these words. */
  eventRows(words: string | RegExp): Locator {
    return this.page.getByRole('list', { name: 'Story' }).getByRole('button', { name: words })
  }

  /** Clicks an empty corner of the picture. */
  async clickBackground(): Promise<void> {
    const box = await this.stage.boundingBox()
    await this.stage.click({ position: { x: 8, y: (box?.height ?? 0) - 8 } })
  }

  /** Opens the fold with exactly this title, unless it is open. */
  async unfold(title: string): Promise<void> {
    const hasText = new RegExp(`^${title}\\s*$`)
    const summary = this.page.locator('summary').filter({ hasText, visible: true })
    if ((await summary.locator('..').getAttribute('open')) === null) await summary.click()
  }

  /** Expects a notice, which the page shows above all panels. */
  async expectNotice(words: string | RegExp): Promise<void> {
    await expect(this.notices.filter({ hasText: words }).first()).toBeVisible()
  }

  /** Expects exactly one leader, and a headline that names it. */
  async expectOneLeader(): Promise<void> {
    await expect(async () => {
      await expect(this.leaders).toHaveCount(1)
      const id = await this.leaders.getAttribute('data-server')
      const term = await this.leaders.getAttribute('data-term')
      // By now there may be another one.
      expect(await this.headline.textContent()).toContain(`${id} leads term ${term}.`)
    }).toPass()
  }

  /** Expects every server to show this entry as committed. */
  async expectCommitted(index: number): Promise<void> {
    const seen = this.page.locator(`[data-entry$=":${index}"]`)
    await expect(seen).toHaveCount(5)
    for (const cell of await seen.all()) {
      await expect(cell).toHaveAttribute('data-state', /^(committed|applied)$/)
    }
  }

  /** Enters a command in the command line. */
  async command(line: string): Promise<void> {
    await this.commandLine.fill(line)
    await this.commandLine.press('Enter')
  }

  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key)
  }

  async type(text: string): Promise<void> {
    await this.page.keyboard.type(text)
  }

  /** The search field of the command palette. */
  get wanted(): Locator {
    return this.page.getByRole('combobox', { name: 'Search actions' })
  }

  /** Delays a script of the page, in pages opened from now on. Returns a function that lets it load. */
  async holdBack(part: string): Promise<() => Promise<void>> {
    const held: Route[] = []
    await this.page.route(`**/${part}*.js`, (route) => void held.push(route), { times: 1 })
    return async () => {
      await expect.poll(() => held.length).toBe(1)
      await Promise.all(held.map((route) => route.continue()))
    }
  }

  /** Notes every server that pages opened from now on draw in any frame. Returns a function that lists them. */
  async watchServers(): Promise<() => Promise<readonly string[]>> {
    await this.page.addInitScript(() => {
      const drawn = new Set<string | null>()
      const look = () => {
        for (const server of document.querySelectorAll('button[data-server]'))
          if (server.checkVisibility()) drawn.add(server.getAttribute('data-server'))
        requestAnimationFrame(look)
      }
      requestAnimationFrame(look)
      Object.assign(window, { drawn })
    })
    return () => this.page.evaluate<string[]>('[...drawn].sort()')
  }

  /** The first page as it stands in the HTML, until the app draws it. */
  get firstFrame(): Locator {
    return this.page.locator('#first-frame')
  }

  /** The page, if its visitor has chosen the dark theme. */
  get isDark(): Locator {
    return this.page.locator('html[data-theme=dark]')
  }

  /** Where the servers, words and buttons of the first page are. */
  places(): Promise<readonly string[]> {
    const seen = this.page
      .locator('main :is(h1, p, button), header button')
      .filter({ visible: true })
    return seen.evaluateAll((elements) =>
      elements.map((element) => {
        const { x, y, width, height } = element.getBoundingClientRect()
        const name = element.getAttribute('data-server') ?? element.tagName
        return [name, x, y, width, height].join(' ')
      }),
    )
  }

  /** Presses a key that moves the focus. The page hears keys a moment after it is drawn, so it may take several. */
  async pressUntilFocused(key: string, wanted: Locator): Promise<void> {
    await expect(async () => {
      await this.page.keyboard.press(key)
      expect(await wanted.evaluate((element) => element === document.activeElement)).toBe(true)
    }).toPass()
  }

  /** Presses Tab, or Shift+Tab for an element further up, until this element has the focus. */
  async tabTo(wanted: Locator): Promise<void> {
    const isBehind = await wanted.evaluate(
      (element) =>
        (element.compareDocumentPosition(document.activeElement ?? document.body) &
          Node.DOCUMENT_POSITION_FOLLOWING) !==
        0,
    )
    const key = isBehind ? 'Shift+Tab' : 'Tab'
    await expect(async () => {
      await this.page.keyboard.press(key)
      expect(await wanted.evaluate((element) => element === document.activeElement)).toBe(true)
    }).toPass({ intervals: [0] })
  }

  async chooseDarkTheme(): Promise<void> {
    await this.button('Menu').click()
    await this.page.getByRole('group', { name: 'Theme' }).getByText('dark').click()
    await this.press('Escape')
  }

  async openOwnCluster(): Promise<void> {
    await this.page.getByRole('link', { name: 'Open a new cluster' }).click()
    await this.page.waitForURL(/cluster=/)
  }

  /** Expects that the page fits into the window, so that only its panels scroll. */
  async expectNoScroll(): Promise<void> {
    const { seen, whole } = await this.page.evaluate(() => {
      const { clientWidth, clientHeight, scrollWidth, scrollHeight } = document.documentElement
      return { seen: [clientWidth, clientHeight], whole: [scrollWidth, scrollHeight] }
    })
    expect(whole).toEqual(seen)
  }

  /** The rows of the servers that have this role. */
  roles(role: string): Locator {
    return this.logs.locator(`tr[data-role=${role}]`)
  }

  /** Words that extend beyond the edge of the stage or of the rows. */
  async cutOffWords(): Promise<readonly string[]> {
    return this.stage.or(this.logs).evaluateAll((parts) =>
      parts.flatMap((part) => {
        const edge = part.getBoundingClientRect()
        return [...part.querySelectorAll('span:not(.vh), b, small')].flatMap((words) => {
          const { left, right, top, bottom } = words.getBoundingClientRect()
          const isInside =
            left >= edge.left && right <= edge.right && top >= edge.top && bottom <= edge.bottom
          return isInside || !words.checkVisibility() ? [] : [words.textContent]
        })
      }),
    )
  }

  /**
   * The names of visible buttons that are smaller than a finger. Padding that enlarges the touch area counts.
   */
  async smallTargets(finger: number): Promise<readonly string[]> {
    return this.page.evaluate((least) => {
      return [...document.querySelectorAll('button')].flatMap((button) => {
        const box = button.getBoundingClientRect()
        // The box of a gliding message has rounding errors: 44 px may come out as 43.99999.
        const [width, height] = [Number(box.width.toFixed(3)), Number(box.height.toFixed(3))]
        const hand = getComputedStyle(button, '::after')
        const grown = (of: string) =>
          hand.position === 'absolute' ? Number.parseFloat(of) || 0 : 0
        const [wide, high] = [
          Math.max(width, grown(hand.width)),
          Math.max(height, grown(hand.height)),
        ]
        // Smaller buttons are for keyboards and screen readers. A finger has another way to the same action.
        const isSeen = width > 1 && height > 1
        if (!isSeen || (wide >= least && high >= least)) return []
        return [`${button.ariaLabel ?? button.textContent}: ${wide} × ${high}`]
      })
    }, finger)
  }

  async expectOneVoice(): Promise<void> {
    await expect(this.page.getByRole('status')).toHaveCount(1)
    expect(await this.page.getByRole('alert').count()).toBeLessThan(2)
    await expect(this.page.locator('[aria-live]')).toHaveCount(0)
  }

  /** The same as `axe`, for both color schemes. */
  async axeInLightAndDark(): Promise<readonly string[]> {
    const found: string[] = []
    for (const colorScheme of ['light', 'dark'] as const) {
      await this.page.emulateMedia({ colorScheme })
      found.push(...(await this.axe()).map((violation) => `${colorScheme}: ${violation}`))
    }
    return found
  }

  /** The accessibility violations that axe finds, each with its rule and element. */
  async axe(): Promise<readonly string[]> {
    // The page has no frames, so the legacy mode finds the same in a third of the time.
    const axe = new AxeBuilder({ page: this.page }).options({
      resultTypes: ['violations'],
      // A server or a message is a drawing, whose name tells its shapes between its words.
      rules: { 'label-content-name-mismatch': { enabled: false } },
    })
    const { violations } = await axe.setLegacyMode().analyze()
    return violations.flatMap(({ id, nodes }) =>
      nodes.map(({ target, failureSummary }) => `${id}: ${target.join(' ')}: ${failureSummary}`),
    )
  }
}
