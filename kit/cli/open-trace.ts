import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { createReadStream } from 'node:fs'
import type { RequestListener } from 'node:http'
import { basename } from 'node:path'
import { pipeline } from 'node:stream'

import { serveSiteWith } from '../site'
import { printError } from './output'

/**
 * Serves the page and one trace on loopback, and shows it in the browser. The server keeps the process alive until
 * Ctrl C. The address goes to standard error, so that `--json` stays readable.
 */
export async function openTrace(path: string, mapping?: unknown): Promise<void> {
  // Other users of this computer, and other sites, can't guess the folder.
  const file = `${randomUUID()}/${basename(path).replaceAll(/[^\w.-]/g, '_')}`
  const sendTrace: RequestListener = (_, response) => {
    response.writeHead(200, { 'Content-Type': 'text/plain', 'Cache-Control': 'no-store' })
    pipeline(createReadStream(path), response, () => {})
  }
  const site = await serveSiteWith(new Map([[`/${file}`, sendTrace]]), 0, '127.0.0.1')
  const query = mapping == null ? '' : `&mapping=${encodeURIComponent(JSON.stringify(mapping))}`
  const address = `${site.address}#/trace?file=${encodeURIComponent(file)}${query}`
  printError(`The run is at ${address}\nCtrl C ends the server.`)
  openBrowser(address)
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
