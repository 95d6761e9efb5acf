// @ts-check
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

import { chromium } from 'playwright'
import { preview } from 'vite'

import { launchOptions } from './chromium.mjs'
import { fail, root, temporaryFolder } from './install.mjs'

/** Makes the pictures of the README, the guides and previews in chats from the built site, by using it as a visitor does. ImageMagick writes the files. */

/** @typedef {import('playwright').Page} Page */

const viewport = { width: 1100, height: 660 }
/** Frames are shown faster than they are taken, and the last frame of a scene stays. */
const frameMs = { taken: 200, shown: 100, held: 2600 }
const maxKb = 800

const magick =
  ['magick', 'convert'].find((name) => spawnSync(name, ['-version']).status === 0) ??
  fail('ImageMagick is not installed.')
if (!existsSync(join(root, 'dist', 'index.html'))) fail('Run `npm run build` first.')

const scratch = temporaryFolder()
const server = await preview({ root, preview: { host: '127.0.0.1', port: 0, open: false } })
const browser = await chromium.launch(launchOptions())
try {
  await chatPreview()
  const page = await browser.newPage({ viewport })
  await page.goto(`${server.resolvedUrls?.local[0]}#/sandbox`)
  await demo(page)
  await page.goto(`${server.resolvedUrls?.local[0]}#/learn/figure-8/tempting-rule`)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  save('.github/lesson.png', [await createCamera(page).filmUntil(/who could vote for S5/)])
  await talk(page)
  const laptop = { viewport: { width: 1280, height: 720 } }
  await why(await browser.newPage(laptop))
  await board(await browser.newPage(laptop))
} finally {
  await browser.close()
  await server.close()
}

/**
 * @param {string} name the file, from the root of the project
 * @param {string[]} args what ImageMagick makes it of
 */
function save(name, args) {
  const file = join(root, name)
  execFileSync(magick, [...args, '-strip', file])
  const kb = Math.round(statSync(file).size / 1000)
  console.log(`${name}: ${kb} kB`)
  if (kb > maxKb) throw new Error(`${name} is larger than ${maxKb} kB.`)
}

/** The partition demo with its two leaders. A chat shows it small, so it is a small window, enlarged to the size in `chat-preview.ts`. */
async function chatPreview() {
  const page = await browser.newPage({
    viewport: { width: 1000, height: 525 },
    deviceScaleFactor: 1.2,
    reducedMotion: 'reduce',
  })
  await page.goto(`${server.resolvedUrls?.local[0]}#/demo/partition`)
  const sentence = page.getByTestId('sentence')
  for (let left = 30; !/writes x=3/.test(await sentence.innerText()); left--) {
    if (left === 0) throw new Error('The partition demo never wrote x=3.')
    await page.keyboard.press('PageDown')
    await sleep(frameMs.taken)
  }
  const shot = await createCamera(page).filmUntil(/x=3/)
  save('public/preview.png', [shot, '+dither', '-colors', '128'])
  await page.close()
}

/**
 * The frame of the election demo in which a timer has run out.
 *
 * @param {Page} page
 */
async function talk(page) {
  await page.goto(`${server.resolvedUrls?.local[0]}#/demo/election`)
  for (const shown of [/Who will lead/, /has drawn the shortest/]) {
    await page.getByTestId('sentence').getByText(shown).waitFor()
    await page.keyboard.press('PageDown')
  }
  save('docs/guide/teaching.png', [await createCamera(page).filmUntil(/runs out first/)])
}

/**
 * The causes of a step, in the run of the partition demo.
 *
 * @param {Page} page
 */
async function why(page) {
  await page.goto(`${server.resolvedUrls?.local[0]}#/demo/partition?panel=story&by=step`)
  await page.getByRole('button', { name: 'Stop presenting' }).click()
  await page
    .getByText(/replace x=2/)
    .first()
    .click()
  await page.getByRole('button', { name: 'Why' }).last().click()
  await page.mouse.move(0, 0)
  save('docs/guide/debugging.png', [await createCamera(page).filmUntil(/replace x=2/)])
}

/**
 * The paper's Figure 7 in the editor of logs.
 *
 * @param {Page} page
 */
async function board(page) {
  await page.goto(`${server.resolvedUrls?.local[0]}#/board`)
  await page.getByRole('button', { name: 'Examples' }).click()
  await page.getByRole('menuitem', { name: 'Figure 7' }).click()
  await page.getByRole('textbox', { name: 'Term at S1, index 10' }).click()
  await page.mouse.move(0, 0)
  save('docs/guide/board.png', [await createCamera(page).filmUntil(/S4 and S5 can win/)])
}

/**
 * Writes on both sides of a partition, and heals it.
 *
 * @param {Page} page
 */
async function demo(page) {
  const { frames, filmUntil } = createCamera(page)
  /** @type {(command: string) => Promise<void>} */
  const send = async (command) => {
    const line = page.getByPlaceholder(/^put /)
    await line.fill(command)
    await line.press('Enter')
    await line.blur()
  }
  /** @type {(item: string) => Promise<void>} */
  const partition = async (item) => {
    await page.getByRole('button', { name: 'Partition', exact: true }).click()
    await page.getByRole('menuitem', { name: item }).click()
    await page.mouse.move(0, 0)
  }
  await page
    .getByText(/wins term/)
    .first()
    .waitFor()
  const leaders = 'raft.state().servers.filter(({ role }) => role === "leader").map(({ id }) => id)'
  const old = String(await page.evaluate(`${leaders}[0]`))
  await send('put x=1')
  await filmUntil(/done, index 3/)
  await partition('Cut off the leader with a minority')
  await filmUntil(new RegExp(`(?!${old})S\\d wins term`))
  // The film begins with the two leaders, because a reader who has turned animation off sees only its first frame.
  const first = frames.length - 1
  await send(`put x=2 @${old}`)
  await filmUntil(/reaches 2 of 5/)
  await send(`put x=3 @${String(await page.evaluate(`${leaders}.find((id) => id !== "${old}")`))}`)
  const bothSides = await filmUntil(/done, index 5/)
  await partition('Heal all')
  await filmUntil(/S\d and S\d replace x=2/)

  // With one palette and no dithering, a frame stores only the pixels that change.
  const palette = join(scratch, 'palette.gif')
  const held = frames.filter(({ ms }) => ms === frameMs.held).map(({ path }) => path)
  execFileSync(magick, [...held, '-append', '+dither', '-colors', '127', '-unique-colors', palette])
  const timed = frames.slice(first).flatMap(({ path, ms }) => ['-delay', String(ms / 10), path])
  const film = [...timed, '+dither', '-remap', palette, '-layers', 'Optimize', '-loop', '0']
  save('.github/demo.gif', film)
  save('docs/guide/sandbox.png', [bothSides])
}

/** @param {Page} page */
function createCamera(page) {
  /** @type {{ path: string, ms: number }[]} */
  const frames = []
  /** @param {number} ms */
  async function shoot(ms) {
    const path = join(scratch, `${frames.length}.png`)
    frames.push({ path, ms })
    await Promise.all([page.screenshot({ path }), sleep(frameMs.taken)])
    return path
  }
  /** @type {(text: RegExp) => Promise<string>} resolves with the file of the last frame */
  async function filmUntil(text) {
    for (let left = 100; (await page.getByText(text).count()) === 0; left--) {
      if (left === 0) throw new Error(`The page never said ${text}.`)
      await shoot(frameMs.shown)
    }
    // The followers hear of it a moment later.
    for (let i = 0; i < 5; i++) await shoot(frameMs.shown)
    return shoot(frameMs.held)
  }
  return { frames, filmUntil }
}
