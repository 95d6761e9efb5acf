import type { Locator, Page } from '@playwright/test'

/** The page on which the learner writes a Raft. */
export class Workshop {
  readonly code: Locator
  /** The lines of the code that did or decided the mistake. */
  readonly highlighted: Locator
  readonly headline: Locator
  readonly verdict: Locator
  readonly variables: Locator
  readonly move: Locator
  readonly runButton: Locator
  readonly main: Locator
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
    this.code = page.getByRole('textbox', { name: 'Code' })
    this.highlighted = page.locator('.cm-line.next')
    this.headline = page.getByTestId('workshop-verdict')
    this.verdict = page.getByRole('region', { name: 'Verdict' })
    this.variables = page.getByRole('region', { name: 'Variables' })
    this.move = page.getByLabel('Go to move')
    this.runButton = page.getByTitle('Ctrl Enter')
    this.main = page.getByRole('main')
  }

  /** Presses a button or follows a link. */
  async press(name: string | RegExp): Promise<void> {
    await this.page
      .getByRole('button', { name })
      .or(this.page.getByRole('link', { name }))
      .press('Enter')
  }

  /** How many pixels of the ring lie below the top of the time bar. */
  coveredRingHeight(): Promise<number> {
    return this.page.getByRole('group', { name: 'Servers' }).evaluate((ring) => {
      const bar = document.querySelector('main footer')?.getBoundingClientRect().top ?? 0
      return ring.getBoundingClientRect().bottom - bar
    })
  }

  /** The number of messages on the ring, and those that cover a server's words. */
  messages(): Promise<{ count: number; covering: string[] }> {
    return this.page.getByRole('group', { name: 'Servers' }).evaluate((ring) => {
      const messages = [...ring.querySelectorAll('[data-message] button > span')]
      const words = [...ring.querySelectorAll('[data-note], text')].filter((word) =>
        word.checkVisibility({ visibilityProperty: true }),
      )
      const overlap = (a: DOMRect, b: DOMRect) =>
        a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
      const covering = messages.filter((message) =>
        words.some((word) =>
          overlap(message.getBoundingClientRect(), word.getBoundingClientRect()),
        ),
      )
      return {
        count: messages.length,
        covering: covering.map((each) => each.parentElement?.ariaLabel ?? ''),
      }
    })
  }

  /** The numbers of the lines that are wholly in the editor's view, once it has scrolled. */
  linesInView(): Promise<number[]> {
    return this.page.locator('.cm-scroller').evaluate(async (scroller) => {
      await document.fonts.ready
      // The editor measures and scrolls in the frame after a change.
      for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame)
      const view = scroller.getBoundingClientRect()
      return [...scroller.querySelectorAll('.cm-lineNumbers .cm-gutterElement')]
        .filter((number) => {
          const { top, bottom, height } = number.getBoundingClientRect()
          return height > 0 && top >= view.top && bottom <= view.bottom
        })
        .map(({ textContent }) => Number(textContent.replaceAll(/\D/g, '')))
    })
  }

  /** Types above the first line. */
  async prepend(text: string): Promise<void> {
    await this.code.press('ControlOrMeta+Home')
    await this.page.keyboard.type(text)
  }

  /** Finds a text with the editor's search, and types over it. */
  async replace(old: string, text: string): Promise<void> {
    await this.code.press('ControlOrMeta+f')
    await this.page.keyboard.type(old)
    await this.page.keyboard.press('Enter')
    await this.page.keyboard.press('Escape')
    await this.page.keyboard.type(text)
  }

  async copyLink(): Promise<string> {
    await this.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await this.press(/^File$/)
    await this.press('Copy link')
    await this.page.getByRole('button', { name: 'Link copied' }).press('Escape')
    return this.page.evaluate(() => navigator.clipboard.readText())
  }
}
