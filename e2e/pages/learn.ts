import { expect, type Locator, type Page } from '@playwright/test'

/** The lessons: their cards, and the one that is open. */
export class Learn {
  private readonly page: Page
  /** The sentences of the step that is shown. */
  readonly text: Locator
  /** The picture, the sentences and the buttons. */
  readonly slide: Locator
  /** Why the chosen answer is right or wrong. */
  readonly reason: Locator
  readonly next: Locator
  /** Goes back to the cards. */
  readonly all: Locator
  /** What a puzzle asks for, the moves so far, or that it is solved. */
  readonly goal: Locator

  constructor(page: Page) {
    this.page = page
    this.text = page.getByTestId('lesson-text')
    this.slide = page.getByRole('main')
    this.reason = page.getByRole('group').getByRole('status')
    this.next = page.getByRole('navigation', { name: 'Steps' }).locator('[data-next]')
    this.all = page.getByRole('banner').getByRole('link', { name: 'Learn' })
    this.goal = page.getByRole('region', { name: 'Goal' })
  }

  async show(): Promise<void> {
    await this.all.click()
  }

  card(title: string): Locator {
    return this.page
      .getByRole('listitem')
      .getByRole('link')
      .filter({ has: this.page.getByText(title, { exact: true }) })
  }

  /** A button of a puzzle: `Time out S2`, `Deliver S2→S3`. */
  act(words: string): Locator {
    return this.page.getByRole('button', { name: words })
  }

  /** On the page of the whole course. */
  stepLink(title: string, step: number): Locator {
    return this.page.getByLabel(`Step ${step} of ${title}`, { exact: true })
  }

  get placeMenu(): Locator {
    return this.page.getByLabel('Go to a lesson')
  }

  /** The sections that are drawn for printing. */
  get paper(): Locator {
    return this.page.locator('body > [inert]')
  }

  answer(text: string): Locator {
    return this.page.getByRole('group').getByRole('button', { name: text, exact: true })
  }

  /** Prints the lesson, and returns what would be on paper. */
  async print(
    start: () => Promise<void> = () => this.chooseTool('Print'),
  ): Promise<{ readonly steps: number; readonly text: string }> {
    const paper = this.page.evaluate(
      () =>
        new Promise<{ readonly steps: number; readonly text: string }>((resolve) => {
          window.print = () => {
            const sheets = [...document.querySelectorAll<HTMLElement>('body > [inert]')]
            const steps = document.querySelectorAll(
              'body > [inert] li [data-server="S1"][data-role]',
            ).length
            resolve({ steps, text: sheets.map((sheet) => sheet.innerText).join('\n') })
          }
        }),
    )
    await start()
    return paper
  }

  /** Presses a key of the page, and waits until the step is played. */
  async press(key: string, text: string): Promise<void> {
    await this.page.keyboard.press(key)
    await this.expectStep(text)
  }

  async pressUntil(key: string, text: string): Promise<void> {
    for (let presses = 0; presses < 20; presses++) {
      await this.press(key, '')
      if ((await this.text.innerText()).includes(text)) break
    }
    await this.expectStep(text)
  }

  /** Waits until the servers show the step with these words. */
  async expectStep(text: string): Promise<void> {
    await expect(this.text).toContainText(text)
    await expect(this.text).toHaveAttribute('aria-busy', 'false')
  }

  /** The page that the link of a lesson or a demo shows before the app has arrived. */
  get earlyText(): Locator {
    return this.page.locator('#still')
  }

  /** What the early page says about a button that needs the app. */
  get earlyWait(): Locator {
    return this.earlyText.getByRole('status').filter({ hasText: 'still loading' })
  }

  earlyButton(name: string): Locator {
    return this.earlyText.getByRole('button', { name, exact: true })
  }

  /** Presses a button of the early page, and waits for these words in its sentence. */
  async turnEarly(button: 'Back' | 'Next', words: string): Promise<void> {
    await this.earlyButton(button).click()
    await expect(this.earlyText.locator('[data-sentence]')).toContainText(words)
  }

  earlyNote(label: string): Locator {
    return this.earlyText.getByLabel(label)
  }

  get earlyHeading(): Locator {
    return this.earlyText.getByRole('heading')
  }

  /** The sentence of a lesson or a demo, in a still or in the app. */
  get sentence(): Locator {
    return this.page.locator('[data-sentence]')
  }

  /** The app's sentence, once its picture stands still. */
  get restingSentence(): Locator {
    return this.page.locator('#root [data-sentence][aria-busy=false]')
  }

  /** Presses a key, and returns the next sentence that stands still. */
  async turn(key: string): Promise<string> {
    const before = await this.restingSentence.innerText()
    await this.page.keyboard.press(key)
    await expect(this.restingSentence).not.toHaveText(before, { useInnerText: true })
    return this.restingSentence.innerText()
  }

  get earlyStage(): Locator {
    return this.earlyText.locator('[data-stage]')
  }

  get earlyServers(): Locator {
    return this.earlyText.locator('[data-place]')
  }

  /** The middles of some parts, as x, y, x, y…, in the early page or in the app's. */
  async places(
    page: 'still' | 'root',
    parts: 'servers' | 'entries' | 'words' | 'sentence',
  ): Promise<readonly number[]> {
    const attribute = { servers: 'place', entries: 'entry', words: 'words', sentence: 'sentence' }
    return this.page
      .locator(`#${page} [data-${attribute[parts]}]`)
      .filter({ visible: true })
      .evaluateAll((all) =>
        all
          .map((part) => part.getBoundingClientRect())
          .flatMap(({ x, y, width, height }) => [x + width / 2, y + height / 2]),
      )
  }

  /** Holds the app's script back. Returns a function that lets it arrive. */
  async delayApp(): Promise<() => void> {
    let release = () => {}
    const released = new Promise<void>((resolve) => (release = resolve))
    await this.page.route('**/assets/start-*.js', (route) => released.then(() => route.continue()))
    return release
  }

  /** Holds the scripts of the cluster's threads back. Returns a function that lets them arrive. */
  async delayCluster(): Promise<() => Promise<void>> {
    let release = () => {}
    const released = new Promise<void>((resolve) => (release = resolve))
    await this.page
      .context()
      .route('**/assets/*.worker-*.js', (route) => released.then(() => route.continue()))
    return async () => release()
  }

  /** A lesson beside the path, with its mark. */
  extra(title: string): Locator {
    return this.page.getByRole('link', { name: title }).locator('..')
  }

  /** Expects at most 17 controls outside the picture. */
  async expectFewControls(): Promise<void> {
    const controls = await this.page
      .locator(
        ':is(a[href], button, input, select, summary, textarea):not([data-slide] *, [data-stage] *)',
      )
      .filter({ visible: true })
      .allInnerTexts()
    expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(17)
  }

  /** Makes a move of a puzzle on a server or a message from the list: `Deliver`, `S2→S3`. */
  async move(action: string, piece: string): Promise<void> {
    const list = this.page.getByRole('combobox', { name: 'Server or message' })
    const option = list.getByRole('option', { name: new RegExp(`^${piece}[, ]`) })
    await list.selectOption(await option.first().getAttribute('value'))
    // Without a click on the list between them, two quick clicks on one spot would count as a double click.
    const button = this.act(`${action} ${piece}`)
    await expect(button).toBeEnabled()
    await button.press('Enter')
  }

  async present(): Promise<void> {
    await this.page.getByRole('button', { name: 'Present', exact: true }).click()
  }

  async chooseTool(item: 'Glossary' | 'Inspect' | 'Print' | 'Edit' | 'Embed…'): Promise<void> {
    await this.page.getByRole('button', { name: 'Tools', exact: true }).click()
    await this.page
      .getByRole('group', { name: 'Tools' })
      .getByRole('button', { name: item })
      .click()
  }

  /** Pastes the code of the open Embed dialog into another page, and expects its frame to say this. */
  async expectEmbedded(text: string): Promise<void> {
    const body = await this.page.getByRole('textbox', { name: 'Code to embed' }).inputValue()
    const other = await this.page.context().newPage()
    await other.route('**/own.html', (route) => route.fulfill({ contentType: 'text/html', body }))
    await other.goto('./own.html')
    await expect(other.frameLocator('iframe').getByTestId('lesson-text')).toHaveText(text)
    await other.close()
  }
}
