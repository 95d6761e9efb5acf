import { readFile } from 'node:fs/promises'

import { expect, type Download, type Locator, type Page } from '@playwright/test'

/** A text file to drop on the page. */
export interface Dropped {
  readonly name: string
  readonly text: string
}

/** Shares the run that is shown, and opens shared links and files. */
export class Share {
  readonly link: Locator
  readonly copy: Locator
  readonly copied: Locator
  readonly whole: Locator
  readonly both: Locator
  readonly review: Locator
  /** Words on the screen that a saved picture must have. */
  readonly parts: Readonly<
    Record<'entries' | 'eventRange' | 'historyVerdict' | 'comparedEvents' | 'talkSentence', Locator>
  >
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
    const dialog = page.getByRole('dialog', { name: 'Share' })
    this.link = dialog.getByRole('textbox', { name: 'Link to this moment' })
    this.copy = dialog.getByRole('button', { name: 'Copy link' })
    this.copied = dialog.getByRole('status').filter({ hasText: 'Link copied' })
    this.whole = dialog.getByRole('radio', { name: /^The whole run/ })
    this.both = dialog.getByRole('radio', { name: /^Both branches, / })
    this.review = page.locator('[data-testid="playback"][data-state="past"]')
    this.parts = {
      entries: page.getByRole('region', { name: 'Logs' }).getByText(/^x=v\d+$/u),
      eventRange: page.getByText(/^Events \d+ to/u),
      historyVerdict: page.getByTestId('history-verdict'),
      comparedEvents: page.getByText(/^after event \d+$/u),
      talkSentence: page.locator('[data-talk] [data-sentence]'),
    }
  }

  async openDialog(): Promise<void> {
    await this.page.getByRole('button', { name: 'Share', exact: true }).click()
  }

  /** Chooses the best match in the search of actions, which every page has. */
  async search(words: string): Promise<void> {
    await this.page.keyboard.press('Control+k')
    await this.page.getByRole('combobox', { name: 'Search actions' }).fill(words)
    await this.page.keyboard.press('Enter')
  }

  async close(): Promise<void> {
    await this.page.keyboard.press('Escape')
  }

  /** Copies the link with its button and returns the clipboard's text. */
  async copyLink(extent?: 'Up to this moment'): Promise<string> {
    await this.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await this.openDialog()
    if (extent !== undefined) await this.page.getByRole('radio', { name: extent }).check()
    await this.copy.click()
    await this.copied.waitFor()
    return this.page.evaluate(() => navigator.clipboard.readText())
  }

  /** Downloads a file from the dialog. */
  async download(button: 'Download run' | 'ShiViz log' | 'Download as SVG'): Promise<Dropped> {
    await this.unfold('Save as a file')
    if (button === 'ShiViz log') await this.unfold('For other tools')
    const coming = this.page.waitForEvent('download')
    await this.page.getByRole('button', { name: button }).click()
    const download: Download = await coming
    return {
      name: download.suggestedFilename(),
      text: await readFile(await download.path(), 'utf8'),
    }
  }

  /** Copies the picture from the dialog, and returns the size of the PNG on the clipboard. */
  async copyPng(): Promise<{ readonly width: number; readonly height: number }> {
    await this.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await this.unfold('Save as a file')
    await this.page.getByRole('button', { name: 'Copy as PNG' }).click()
    await this.page.getByRole('paragraph').getByText('The picture is copied.').first().waitFor()
    return this.page.evaluate(async () => {
      const [item] = await navigator.clipboard.read()
      if (item === undefined) throw new Error('The clipboard is empty.')
      const { width, height } = await createImageBitmap(await item.getType('image/png'))
      return { width, height }
    })
  }

  /** The words that an SVG file draws, without the run that it contains. */
  wordsOf({ text }: Dropped): string {
    const texts = text.matchAll(/<text\b[^>]*>([^<]*)<\/text>/gu)
    return Array.from(texts, ([, words = '']) => words.trim()).join(' ')
  }

  /** Drags a file over the page, expects the hint that it can be dropped, and drops it. */
  async drop({ name, text }: Dropped): Promise<void> {
    const files = await this.page.evaluateHandle(
      ([fileName, content]) => {
        const data = new DataTransfer()
        data.items.add(new File([content], fileName))
        return data
      },
      [name, text] as const,
    )
    await this.dropFiles(files)
  }

  /** Opens the page at a link. The link may be invalid. */
  async openAt(link: string): Promise<void> {
    await this.page.goto(link)
    await this.page.waitForFunction(() => 'raft' in window)
  }

  /** Expects the page of a link that can't be opened, and takes its way on. */
  async leaveBrokenLink(reason: string): Promise<void> {
    await expect(this.page.getByRole('alert')).toContainText(reason)
    await expect(this.page.getByRole('heading')).toHaveText('This link could not be opened.')
    await this.page.getByRole('button', { name: 'Open the sandbox' }).click()
  }

  /** Changes the hash of the open page, as a link within it does. */
  async follow(link: string): Promise<void> {
    await this.page.evaluate((address) => {
      location.hash = new URL(address).hash
    }, link)
  }

  /** Opens a fold of the dialog, unless it is open. */
  private async unfold(title: string): Promise<void> {
    const summary = this.page.locator('summary', { hasText: title })
    if ((await summary.locator('..').getAttribute('open')) === null) await summary.click()
  }

  private async dropFiles(
    dataTransfer: Awaited<ReturnType<Page['evaluateHandle']>>,
  ): Promise<void> {
    const body = this.page.locator('body')
    const says = this.page.getByText('Drop a run (.raftrun.json')
    // A browser repeats this event while a file is dragged over the page, so a listener that is added late
    // still gets one.
    await expect(async () => {
      await body.dispatchEvent('dragover', { dataTransfer })
      expect(await says.isVisible()).toBe(true)
    }).toPass()
    await body.dispatchEvent('drop', { dataTransfer })
  }
}
