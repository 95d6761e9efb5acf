import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'

/** Reads a file of other projects' test data, from the folder given to `npm run conformance -- DIR`. */
export function readVector(path: string): string {
  return readFileSync(locate(path), 'utf8')
}

/** The files in a folder of that data, as paths for `readVector`. */
export function listVectors(folder: string): readonly string[] {
  return readdirSync(locate(folder))
    .toSorted()
    .map((name) => `${folder}/${name}`)
}

function locate(path: string): string {
  const folder = process.env['CONFORMANCE_DIR']
  if (folder === undefined) throw new Error('Run these tests with: npm run conformance -- DIR')
  return join(folder, path)
}
