import { expect, type Locator, type Page } from '@playwright/test'

interface Point {
  readonly x: number
  readonly y: number
}

/** The picture of the cluster, as something to move. */
export class Stage {
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  /** The middle of a server, in whole pixels. */
  async placeOf(server: string): Promise<Point> {
    const box = await this.page.locator(`button[data-server="${server}"]`).boundingBox()
    if (box === null) throw new Error(`The stage shows no server ${server}.`)
    return { x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) }
  }

  /** The texts of the commands in a server's row of the logs. */
  commandsInLogOf(server: string): Locator {
    return this.page.locator(`td[data-server="${server}"] [data-quiet=false]`)
  }

  /** The strip that scrolls a long log. */
  logStrip(): Locator {
    return this.page.getByRole('slider', { name: 'Visible part of the logs' })
  }

  /** Drags from the strip's left end to its right, and returns the first index in view after each move. */
  async dragAlongLogStrip(): Promise<readonly number[]> {
    const box = await this.logStrip().boundingBox()
    if (box === null) throw new Error('The log has no strip.')
    const y = box.y + box.height / 2
    const firstIndexes: number[] = []
    await this.page.mouse.move(box.x + 2, y)
    await this.page.mouse.down()
    for (let x = box.x; x < box.x + box.width; x += 6) {
      await this.page.mouse.move(x, y)
      firstIndexes.push(Number(await this.logStrip().getAttribute('aria-valuenow')))
    }
    await this.page.mouse.up()
    return firstIndexes
  }

  /** Moves a server with the mouse. */
  async drag(server: string, to: Point): Promise<void> {
    const from = await this.placeOf(server)
    const { mouse } = this.page
    await mouse.move(from.x, from.y)
    await mouse.down()
    // The drag begins with the first pixels, and the server follows from there.
    await mouse.move(from.x + 6, from.y)
    await mouse.move(to.x + 6, to.y, { steps: 8 })
    await mouse.up()
    await this.expectAt(server, to)
  }

  /** The middle of the link between two servers. */
  async between(a: string, b: string): Promise<Point> {
    const [from, to] = [await this.placeOf(a), await this.placeOf(b)]
    return { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }
  }

  /** The line that is being drawn. */
  get stroke(): Locator {
    return this.page.locator('[data-stroke]')
  }

  /** Draws a line with the mouse or a finger, and lets go once the line is shown. */
  async drawLine(from: Point, to: Point, by: 'mouse' | 'finger'): Promise<void> {
    if (by === 'mouse') {
      await this.page.mouse.move(from.x, from.y)
      await this.page.mouse.down()
      await this.page.mouse.move(to.x, to.y, { steps: 4 })
      await expect(this.stroke).toBeAttached()
      await this.page.mouse.up()
    } else {
      const session = await this.page.context().newCDPSession(this.page)
      await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] })
      await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to] })
      await expect(this.stroke).toBeAttached()
      await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    }
    await expect(this.stroke).toHaveCount(0)
  }

  async expectAt(server: string, place: Point): Promise<void> {
    await expect.poll(() => this.distance(server, place)).toBeLessThan(2)
  }

  private async distance(server: string, place: Point): Promise<number> {
    const { x, y } = await this.placeOf(server)
    return Math.hypot(x - place.x, y - place.y)
  }

  /** How wide a server is drawn. */
  async widthOf(server: string): Promise<number> {
    const box = await this.page.locator(`button[data-server="${server}"]`).boundingBox()
    return box?.width ?? 0
  }

  /** Turns the wheel over a server while Ctrl is held down. */
  async zoomAt(server: string): Promise<void> {
    const { x, y } = await this.placeOf(server)
    await this.page.mouse.move(x, y)
    await this.page.keyboard.down('Control')
    await this.page.mouse.wheel(0, -200)
    await this.page.keyboard.up('Control')
  }
}
