import { statSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'

import { Option } from 'commander'

import { encodeRunFile } from '../../src/debug/recording/run-file'
import { putInPicture } from '../../src/debug/recording/run-picture'
import { spaceTimeSvg } from '../../src/ui/space-time/space-time-svg'
import type { Command } from './command'
import { openRun, reportEach } from './input'
import { printXml } from './output'
import { stepsOf } from './replay'

export const svg: Command<{ out?: string }> = {
  name: 'svg',
  about: 'draws what each server did, and the messages between them',
  files: 'runs',
  options: [new Option('--out <path>', 'the file to write, or a folder for several pictures')],
  async run({ out, json }, files) {
    const isFolder = out !== undefined && statSync(out, { throwIfNoEntry: false })?.isDirectory()
    if (files.length > 1 && !isFolder && !(json && out === undefined))
      throw new Error('For several pictures, --out must name a folder that exists.')
    const usedNames = new Set<string>()
    return reportEach(files, { json }, async (input) => {
      const { run, complaints } = await openRun(input)
      const diagram = spaceTimeSvg(stepsOf(run, input), { filter: 'all', picked: null })
      // Dropped onto the page, the picture opens as the run.
      const picture = putInPicture(diagram, encodeRunFile(run))
      const path = isFolder ? join(out, pictureName(input.name, usedNames)) : out
      if (path !== undefined) writeFileSync(path, picture)
      else if (!json) printXml(picture)
      return {
        exitCode: 0,
        lines: isFolder ? [`Wrote ${path}.`] : [],
        errors: complaints.map((complaint) => `${input.name}: ${complaint}`),
        json: { complaints, ...(path === undefined ? { svg: picture } : { out: path }) },
      }
    })
  },
}

/** `a.raftrun.json` becomes `a.svg`, and another input of that name `a-2.svg`. */
function pictureName(input: string, used: Set<string>): string {
  const stem = /^[#<]/.test(input) ? 'run' : basename(input).replace(/(\.raftrun)?\.\w+$/, '')
  let name = stem
  for (let i = 2; used.has(name); i++) name = `${stem}-${i}`
  used.add(name)
  return `${name}.svg`
}
