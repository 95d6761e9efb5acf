import { expect, type BrowserContext, type Page } from '@playwright/test'

/** Changes where the site is served and which of its files can be loaded. */
export class Hosting {
  private readonly context: BrowserContext
  private readonly served: string

  constructor(context: BrowserContext, served: string) {
    this.context = context
    this.served = served
  }

  /** Serves the site in this folder, too, in all tabs. Like some hosts, it doesn't insist on the last slash. */
  async copyTo(address: string): Promise<void> {
    const folder = address.slice(0, -1)
    const inFolder = (url: string) => /^(?:\/|(?=\?|$))(.*)/.exec(url.slice(folder.length))?.[1]
    const isThere = ({ href }: URL) => href.startsWith(folder) && inFolder(href) !== undefined
    await this.context.route(isThere, async (route) => {
      const url = `${this.served}${inFolder(route.request().url()) ?? ''}`
      // On a connection of its own: the server closes idle ones, perhaps just when one is used again.
      const response = await route.fetch({
        url,
        headers: { ...route.request().headers(), connection: 'close' },
      })
      // Many static hosts send this header.
      const headers = { ...response.headers(), 'access-control-allow-origin': '*' }
      await route.fulfill({ response, headers })
    })
  }

  /** Makes requests for these files fail. Returns a function that lets them succeed again. */
  async remove(files: string): Promise<() => Promise<void>> {
    await this.context.route(files, (route) => route.abort())
    return () => this.context.unroute(files)
  }

  /** Adds a script to the page as its text. Returns whether it ran. */
  async runText(page: Page): Promise<boolean> {
    return page.evaluate(() => {
      const script = document.createElement('script')
      try {
        script.textContent = 'document.documentElement.dataset.ran = "yes"'
        document.head.append(script)
      } catch {
        // The page may refuse such an element at once.
      }
      return document.documentElement.dataset['ran'] === 'yes'
    })
  }

  /** Waits until the page has loaded every file that it may need later. */
  async untilAllIsLoaded(page: Page): Promise<void> {
    await page.waitForFunction(() => {
      const later = document.querySelector('meta[name=later]')?.getAttribute('content') ?? ''
      const loaded = performance
        .getEntriesByType('resource')
        .filter((entry) => (entry as PerformanceResourceTiming).responseStatus === 200)
        .map(({ name }) => name)
      const wanted = [...later.split(' ').map((file) => file.slice(1)), 'cluster.worker']
      return later !== '' && wanted.every((file) => loaded.some((name) => name.includes(file)))
    })
    // The threads' scripts are copied one after the other, and this one last.
    await page.waitForFunction(() =>
      (performance.getEntriesByType('resource') as PerformanceResourceTiming[]).some(
        ({ name, initiatorType }) => initiatorType === 'fetch' && name.includes('checker.worker'),
      ),
    )
  }

  /** Cuts the browser off from the network, once the site is kept for that. */
  async goOffline(page: Page): Promise<void> {
    await page.evaluate(async () => {
      await navigator.serviceWorker.ready
    })
    await this.context.setOffline(true)
  }

  /** Opens the site in a frame without an origin, and so without storage. Resolves once a server leads. */
  async openInFrame(page: Page): Promise<void> {
    await this.copyTo(`${this.served}framed/`)
    const framed =
      '<iframe sandbox="allow-scripts" width="1200" height="800" src="framed/?speed=1">'
    await this.context.route('**/course', (route) =>
      route.fulfill({ contentType: 'text/html', body: `<!doctype html>${framed}</iframe>` }),
    )
    await page.goto('./course')
    const frame = page.frameLocator('iframe')
    // Not the announcement for screen readers, which has the same text.
    await expect(
      frame.getByRole('paragraph').filter({ hasText: 'Nothing is saved here' }),
    ).toBeVisible()
    await expect(frame.getByText(/^S\d leads\. Crash it\.$/)).toBeVisible()
  }

  async openHelp(page: Page): Promise<void> {
    await page.getByRole('button', { name: 'Menu', exact: true }).click()
    await page.getByRole('button', { name: 'Help and keys' }).click()
    await expect(page.getByRole('dialog')).toBeVisible()
  }

  /** Presses "Try again" after a part of the page failed to load, and expects its dialog. */
  async tryAgain(page: Page, dialog: string): Promise<void> {
    await page.getByRole('button', { name: 'Try again' }).click()
    await expect(page.getByRole('dialog', { name: dialog })).toBeVisible()
  }

  async openClusters(page: Page): Promise<void> {
    await page.getByRole('button', { name: 'Menu', exact: true }).click()
    await page.getByRole('group', { name: 'Menu' }).getByText('More', { exact: true }).click()
    await page.getByRole('button', { name: 'Saved clusters…' }).click()
  }

  async deleteCluster(page: Page, name: string): Promise<void> {
    const row = page.getByRole('row', { name })
    await row.getByRole('button', { name: 'Delete…' }).click()
    await row.getByRole('button', { name: 'Delete all its data' }).click()
  }
}
