// @ts-check
import { readFileSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'

import { root } from './install.mjs'

/**
 * Collects the licences of the packages that end up in one or more builds. Vite's `build.license` misses packages that
 * only a worker imports, and assets such as fonts.
 *
 * @import { Plugin } from 'vite'
 * @returns {{ collect: () => Plugin, emit: () => Plugin }} `collect` goes into every build. `emit` follows it in the last
 *   one, and writes `licenses.txt`.
 */
export function createLicenses() {
  /** @type {Set<string>} */
  const folders = new Set()
  return {
    collect: () => ({
      name: 'collect-licenses',
      generateBundle(_, bundle) {
        for (const file of Object.values(bundle))
          for (const source of file.type === 'chunk' ? file.moduleIds : file.originalFileNames) {
            const folder = /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(source.replaceAll('\\', '/'))
            if (folder !== null && !source.startsWith('\0')) folders.add(resolve(root, folder[0]))
          }
      },
    }),
    emit: () => ({
      name: 'emit-licenses',
      generateBundle() {
        const notices = [root, ...[...folders].toSorted()].map(noticeOf)
        const source = notices.join(`\n${'='.repeat(80)}\n\n`)
        this.emitFile({ type: 'asset', fileName: 'licenses.txt', source })
      },
    }),
  }
}

/**
 * A package's licence files. If it ships none, its name, author and licence are all there is to pass on.
 *
 * @param {string} folder
 * @returns {string}
 */
function noticeOf(folder) {
  /** @param {string} file */
  const read = (file) => readFileSync(join(folder, file), 'utf8').trim()
  const { name, version, license, author } = JSON.parse(read('package.json'))
  if (typeof license !== 'string') throw new Error(`${name} is bundled, but names no licence.`)
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice|ofl)/i.test(file))
  const texts =
    files.length > 0 ? files.map(read) : [`By ${author?.name ?? author ?? 'its authors'}.`]
  return `${[`${name} ${version} (${license})`, ...texts].join('\n\n')}\n`
}
