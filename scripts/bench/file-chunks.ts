import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import type { SpillStore } from '../../src/runtime/adapters/spill-indexeddb'
import { temporaryFolder } from './runner'

/** Stores chunks of recordings as files, so that they don't count when memory is measured. */
export function createFileChunks(): SpillStore {
  const folder = temporaryFolder()
  const chunks: { readonly run: string; readonly first: number; readonly count: number }[] = []
  const fileOf = (run: string, first: number) => join(folder, `${run}-${first}.json`)

  return {
    write(run, first, records) {
      writeFileSync(fileOf(run, first), JSON.stringify(records))
      chunks.push({ run, first, count: records.length })
    },
    read(run, first, count) {
      const wanted = chunks.filter(
        (chunk) =>
          chunk.run === run && chunk.first < first + count && first < chunk.first + chunk.count,
      )
      const found = wanted.flatMap((chunk) => {
        const records: readonly unknown[] = JSON.parse(
          readFileSync(fileOf(run, chunk.first), 'utf8'),
        )
        const from = Math.max(0, first - chunk.first)
        return records.slice(from, first + count - chunk.first)
      })
      return Promise.resolve(found)
    },
    earliest: (run) => chunks.find((chunk) => chunk.run === run)?.first ?? null,
    close: () => rmSync(folder, { recursive: true, force: true }),
  }
}
