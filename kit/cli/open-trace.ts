import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { createReadStream } from 'node:fs'
import type { RequestListener } from 'node:http'
import { basename } from 'node:path'
import { Readable, pipeline } from 'node:stream'
import { buffer } from 'node:stream/consumers'

import { formatLink, formatRoute, tracePage, workshopPage } from '../../src/route'
import type { Stage } from '../../src/lab/workshop/protocol'
import type { Outcome } from '../../src/lab/workshop/reports'
import { stages } from '../../src/lab/workshop/stages'
import { serveSite } from '../site'
import type { Command } from './command'
import { readChunks } from './input'
import { printError, printJson } from './output'

export const open: Command = {
  name: 'open',
  about: 'shows a run, a scenario, a history or a trace in the browser',
  files: 'one file',
  takesLinks: false,
  options: [],
  async run({ json }, [path = '', ...others]) {
    if (others.length > 0) throw new Error('open takes one file.')
    const bytes = await buffer(readChunks(path))
    const address = await showFile(
      path,
      () => Readable.from(bytes),
      (file) => formatLink('run', `file=${encodeURIComponent(file)}`),
    )
    if (json) printJson({ address }, 0)
    return 0
  },
}

export async function openTrace(path: string, mapping?: unknown): Promise<void> {
  const mappingText = mapping == null ? null : JSON.stringify(mapping)
  await showFile(
    path,
    () => createReadStream(path),
    (file) => formatRoute(tracePage(null, file, mappingText)),
  )
}

/** Shows code in the workshop. The page gets the outcome too, so it shows the same failure without running the code. */
export async function openFailure(
  stage: Stage,
  failure: { code: string; outcome: Outcome },
): Promise<void> {
  const task = stages.find((each) => each.stage === stage)?.name
  await showFile(
    'failure.json',
    () => Readable.from(JSON.stringify(failure)),
    (file) => formatRoute(workshopPage(task, null, `./${file}`)),
  )
}

/**
 * Serves the page and one file on loopback, and shows it in the browser. The server keeps the process alive until
 * Ctrl C. The address goes to standard error, so that `--json` stays readable.
 */
async function showFile(
  path: string,
  read: () => Readable,
  fragmentOf: (file: string) => string,
): Promise<string> {
  // Other users of this computer, and other sites, can't guess the folder.
  const file = `${randomUUID()}/${basename(path).replaceAll(/[^\w.-]/g, '_')}`
  const sendFile: RequestListener = (_, response) => {
    response.writeHead(200, { 'Content-Type': 'text/plain', 'Cache-Control': 'no-store' })
    pipeline(read(), response, () => {})
  }
  const site = await serveSite(0, '127.0.0.1', new Map([[`/${file}`, sendFile]]))
  const address = site.address + fragmentOf(file)
  printError(`The run is at ${address}\nCtrl C ends the server.`)
  openBrowser(address)
  return address
}

const openers: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
}

/** `BROWSER` names another program, or `none`. */
function openBrowser(address: string): void {
  const chosen = process.env['BROWSER']
  if (chosen === 'none') return
  const [program = 'xdg-open', ...args] = chosen ? [chosen] : (openers[process.platform] ?? [])
  spawn(program, [...args, address], { detached: true, stdio: 'ignore' })
    .on('error', () => printError('No browser could be started. Open the address yourself.'))
    .unref()
}
