import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

import { afterAll, vi } from 'vitest'

import { runProgram } from '../program'

/** Runs the command line in this process. */
export async function cli(
  ...args: readonly string[]
): Promise<{ exitCode: number; stdout: string; stderr: string }> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  const error = vi.spyOn(console, 'error').mockImplementation(() => {})
  try {
    const exitCode = await runProgram(args)
    return { exitCode, stdout: log.mock.calls.join('\n'), stderr: error.mock.calls.join('\n') }
  } finally {
    log.mockRestore()
    error.mockRestore()
  }
}

/** A folder for the test file that calls this, and a function that writes a file there and returns its path. */
export function tempFolder(): {
  folder: string
  file: (name: string, content: string | Uint8Array) => string
} {
  const folder = mkdtempSync(join(tmpdir(), 'raft-cli-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  return {
    folder,
    file(name, content) {
      writeFileSync(join(folder, name), content)
      return join(folder, name)
    },
  }
}
