import { expect, type FrameLocator, type Locator, type Page } from '@playwright/test'

/** An element of the page around a frame. See `public/raft-playground.js`. */
interface RaftRun extends HTMLElement {
  readonly state: {
    readonly step: number
    readonly steps: number
    readonly position?: number
    readonly name?: string
    readonly text: string
    readonly isPlaying: boolean
  } | null
  goTo(step: number | string): void
  next(): void
  play(): void
  pause(): void
}

/** A frame with the playground in another page. */
export class Framed {
  private readonly frame: FrameLocator
  private readonly element: Locator

  constructor(element: Locator) {
    this.element = element
    this.frame = element.locator('iframe').contentFrame()
  }

  /** Scrolls to the frame, which loads it, and waits for what it says. */
  async show(text: string | RegExp): Promise<void> {
    await this.element.scrollIntoViewIfNeeded()
    await this.expectText(text)
  }

  async expectText(text: string | RegExp): Promise<void> {
    await expect(this.frame.getByRole('region', { name: 'What happens' })).toContainText(text)
  }

  /** Scrolls to the frame, and waits for the reason why it shows no picture. */
  async expectProblem(text: RegExp): Promise<void> {
    await this.element.scrollIntoViewIfNeeded()
    await expect(this.frame.getByText(text)).toBeVisible()
  }

  server(id: string): Locator {
    const ring = this.frame.getByRole('group', { name: 'Servers' })
    return ring.getByRole('button', { name: new RegExp(`^${id}\\b`) })
  }

  entry(server: string, index: number): Locator {
    return this.frame.locator(`[data-entry="${server}:${index}"]`)
  }

  async press(button: string | RegExp): Promise<void> {
    await this.frame.getByRole('button', { name: button, exact: true }).click()
  }

  /** Follows the link to the whole page, and returns the current step of its story. */
  async openWhole(): Promise<Locator> {
    const opened = this.element.page().context().waitForEvent('page')
    await this.frame.getByRole('link', { name: 'Open' }).click()
    return (await opened).locator('[aria-current=step]').first()
  }

  /** How much of the frame's height its picture and words take, if the frame fills the screen; else 0. */
  presentedShare(): Promise<number> {
    return this.frame
      .locator('[data-size=hall]')
      .evaluateAll(([slide]) =>
        slide === undefined || document.fullscreenElement === null
          ? 0
          : slide.clientHeight / innerHeight,
      )
  }

  /** For each label, the gap to its server's disc, in widths of that disc. */
  labelGaps(): Promise<number[]> {
    return this.frame.locator('[data-label]').evaluateAll((labels) =>
      labels.map((label) => {
        const server = document.querySelector(`[data-server=${label.dataset['label']}]`)
        if (server === null) return Infinity
        const [box, disc] = [label.getBoundingClientRect(), server.getBoundingClientRect()]
        const across = Math.max(box.left - disc.right, disc.left - box.right)
        return Math.max(across, box.top - disc.bottom, disc.top - box.bottom) / disc.width
      }),
    )
  }

  /** Expects that nothing in the frame has to be scrolled. */
  async expectNoScroll(): Promise<void> {
    const hidden = await this.frame
      .locator('html')
      .evaluate((html) =>
        [html, ...html.querySelectorAll('main, main > *')]
          .filter(({ scrollHeight, clientHeight }) => scrollHeight > clientHeight + 1)
          .map(({ outerHTML }) => outerHTML.slice(0, 100)),
      )
    expect(hidden).toEqual([])
  }

  /** Goes on as a script of the page around the frame does. */
  async goToByScript(step: number | string): Promise<void> {
    await this.element.evaluate((element, to) => (element as RaftRun).goTo(to), step)
  }

  /** Presses the page's own Next button, which counts on from `state.step`. */
  async countOnByScript(): Promise<void> {
    await this.element.evaluate((element) => {
      const run = element as RaftRun
      run.goTo((run.state?.step ?? 0) + 1)
    })
  }

  async nextByScript(): Promise<void> {
    await this.element.evaluate((element) => (element as RaftRun).next())
  }

  async playByScript(): Promise<void> {
    await this.element.evaluate((element) => (element as RaftRun).play())
  }

  async pauseByScript(): Promise<void> {
    await this.element.evaluate((element) => (element as RaftRun).pause())
  }

  /** Puts the element into another one, as scripts of articles do. */
  async move(): Promise<void> {
    await this.element.evaluate((element) => {
      const section = document.createElement('section')
      element.before(section)
      section.append(element)
    })
  }

  async resize(width: number): Promise<void> {
    await this.element.evaluate((element, px) => {
      element.style.display = 'block'
      element.style.width = `${px}px`
    }, width)
  }

  height(): Promise<number> {
    return this.element.evaluate((element) => element.getBoundingClientRect().height)
  }

  async scrollAway(): Promise<void> {
    await this.element.evaluate(() => scrollTo(0, document.body.scrollHeight))
  }

  /** Scrolls to the frame, and waits until the browser has told it. */
  async scrollBack(): Promise<void> {
    await this.element.scrollIntoViewIfNeeded()
    await this.frame.locator('html').evaluate(
      (html) =>
        new Promise<void>((resolve) => {
          const look = (entries: readonly IntersectionObserverEntry[]) => {
            if (entries.at(-1)?.isIntersecting === true) resolve()
          }
          new IntersectionObserver(look).observe(html)
        }),
    )
  }

  async expectState(state: Partial<NonNullable<RaftRun['state']>>): Promise<void> {
    await expect
      .poll(() => this.element.evaluate((element) => (element as RaftRun).state))
      .toMatchObject(state)
  }
}

/** The example article, and pages like it. */
export class Article {
  readonly problems: string[] = []
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
    page.on('console', (message) => {
      if (message.type() === 'error') this.problems.push(message.text())
    })
    page.on('pageerror', ({ message }) => this.problems.push(message))
  }

  async open(): Promise<void> {
    await this.page.goto('./article.html')
  }

  /** Opens another page of the same site with this text. */
  async openOwn(body: string): Promise<void> {
    const html = `<!doctype html><script src="./raft-playground.js" defer></script>${body}`
    await this.page.route('**/own.html', (route) =>
      route.fulfill({ contentType: 'text/html', body: html }),
    )
    await this.page.goto('./own.html')
  }

  picture(number: number): Framed {
    return new Framed(this.page.locator('raft-run').nth(number - 1))
  }

  /** A frame that was written by hand into a figure. */
  figure(number: number): Framed {
    return new Framed(this.page.locator('figure').nth(number - 1))
  }

  /** Sends messages of any shape to the first frame, and to the page as if they came from a frame. */
  async sendNonsense(): Promise<void> {
    await this.page.evaluate(() => {
      const nonsense = [null, 7, 'next', [], { raft: 'explode' }, { raft: 'goTo', step: '2' }]
      for (const message of [...nonsense, { raft: 'state', step: 99, height: 1e9 }]) {
        frames[0]?.postMessage(message, '*')
        postMessage(message, '*')
      }
    })
  }
}
