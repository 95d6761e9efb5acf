import { spawn } from 'node:child_process'
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'

import { build, runnerImport } from 'vite'

import { root } from '../scripts/install.mjs'
import { scriptText } from '../scripts/script-text.mjs'
import { expect, test } from './pages/test'
import { Workshop } from './pages/workshop'

test('a repair opens at its failure and runs what is typed, and code from a link waits for a click', async ({
  page,
  share,
  view,
}) => {
  const workshop = new Workshop(page)
  await share.openAt('./#/learn/workshop/a-generous-voter')
  await expect(workshop.headline).toHaveText('Forbidden')
  await expect(workshop.highlighted).toContainText(['RequestVoteReply'])
  expect(await view.axe()).toEqual([])

  await workshop.prepend("console.log('<b>going')\n")
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(workshop.main).toContainText('› <b>going')
  const link = await workshop.copyLink()

  await workshop.replace('votedFor !== me', 'votedFor === from')
  await page.keyboard.press('Tab')
  await expect(workshop.code).not.toBeFocused()

  await share.follow(link)
  await expect(workshop.main).toContainText('Code from a link')
  await page.reload()
  await expect(workshop.main).toContainText('Press Run to try')
  await workshop.prepend('\n)')
  await workshop.runButton.press('Enter')
  await expect(workshop.verdict).toContainText(/SyntaxError.*line 2/)
})

interface Exercise {
  readonly name: string
  readonly code: string
}

/** Vite loads them, because they import our Raft as text. */
async function loadExercises(): Promise<readonly Exercise[]> {
  const path = join(root, 'src/lab/workshop/exercises.ts')
  return (await runnerImport<{ exercises: readonly Exercise[] }>(path)).module.exercises
}

/** Builds the command line beside a link to the site, as in the package, and returns its path. */
async function buildCommand(): Promise<string> {
  const outDir = test.info().outputPath('package')
  symlinkSync(join(root, 'dist'), test.info().outputPath('dist'), 'junction')
  const output = { entryFileNames: 'cli.mjs', codeSplitting: false }
  await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins: [scriptText()],
    build: { ssr: 'kit/cli/main.ts', outDir, rolldownOptions: { output } },
  })
  return join(outDir, 'cli.mjs')
}

test('simulate --open shows the longest code with its failure, and runs it only after a click', async ({
  page,
}) => {
  const { code = '' } =
    (await loadExercises()).find(({ name }) => name === 'a-generous-voter') ?? {}
  const args = 'simulate --open --json --stage 1 --seeds 7000..7500 -'
  const command = spawn(process.execPath, [await buildCommand(), ...args.split(' ')], {
    env: { ...process.env, BROWSER: 'none' },
  })
  const printed = { stdout: '', stderr: '' }
  for (const name of ['stdout', 'stderr'] as const)
    command[name].setEncoding('utf8').on('data', (text: string) => (printed[name] += text))
  command.stdin.end(code.padEnd(100_000, '\n'))
  try {
    await expect.poll(() => printed.stderr).toContain('Ctrl C')
    await expect.poll(() => printed.stdout).toMatch(/\n\}\n$/)
    const { moves, text } = JSON.parse(printed.stdout) as { moves: number; text: string }
    let runs = 0
    page.on('frameattached', () => runs++)
    const workshop = new Workshop(page)
    const seesFailure = () => expect(workshop.verdict).toContainText(`Move ${moves}: ${text}`)
    // On a slow machine, the editor gives up before it has scrolled to the marked line.
    const session = await page.context().newCDPSession(page)
    await session.send('Emulation.setCPUThrottlingRate', { rate: 3 })
    await page.goto(/http\S+/.exec(printed.stderr)?.[0] ?? '')
    await seesFailure()
    await expect(workshop.main).toContainText(/Stage 1.*Code from a file/)
    await expect(workshop.code).toContainText('votedFor !== me')
    await session.detach()
    await page.reload()
    await seesFailure()
    expect(runs).toBe(0)
    await workshop.runButton.press('Enter')
    await expect.poll(() => runs).toBe(1)
    await seesFailure()
    await page.goto(new URL('#/learn/workshop/commit?code=./gone.json', page.url()).href)
    await expect(workshop.main).toContainText('Run simulate --open again.')
  } finally {
    command.kill()
  }
})
