import { statSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'

import { Option } from 'commander'

import { explainHistory } from '../../src/linearizability/explain-history'
import { encodeRunFile } from '../../src/runtime/recording/run-file'
import { putInPicture } from '../../src/runtime/recording/run-picture'
import { printable } from '../../src/core/lib/printable'
import { historySvg, runHistorySvg } from '../../src/ui/picture/history/history-svg'
import { spaceTimeSvg } from '../../src/ui/picture/space-time/space-time-svg'
import { historyIn, initialOption } from './check'
import type { Command } from './command'
import { openRun, reportEach, type Input } from './input'
import { printXml } from './output'
import { stepsOf } from './replay'

export const svg: Command<{ out?: string; history?: boolean; initial?: string }> = {
  name: 'svg',
  about: 'draws the servers and messages of a run, or a history',
  files: 'runs or histories',
  options: [
    new Option('--out <path>', 'the file to write, or a folder for several pictures'),
    new Option('--history', 'of a run, draw what its clients saw'),
    initialOption,
  ],
  async run({ out, json, initial, history = false }, files) {
    const isFolder = out !== undefined && statSync(out, { throwIfNoEntry: false })?.isDirectory()
    if (files.length > 1 && !isFolder && !(json && out === undefined))
      throw new Error('For several pictures, --out must name a folder that exists.')
    const usedNames = new Set<string>()
    return reportEach(files, { json, reads: ['history', 'run'] }, async (input) => {
      const { picture, complaints } = await draw(input, history, initial)
      const path = isFolder ? join(out, pictureName(input.name, usedNames)) : out
      if (path !== undefined) writeFileSync(path, picture)
      else if (!json) printXml(picture)
      return {
        exitCode: 0,
        lines: isFolder ? [`Wrote ${path}.`] : [],
        errors: complaints.map((complaint) => printable(`${input.name}: ${complaint}`, Infinity)),
        json: { complaints, ...(path === undefined ? { svg: picture } : { out: path }) },
      }
    })
  },
}

async function draw(
  input: Input,
  asHistory: boolean,
  initial: string | undefined,
): Promise<{ readonly picture: string; readonly complaints: readonly string[] }> {
  const history = historyIn(input, initial)
  if (history !== null) {
    const explained = explainHistory(history, (done) => input.progress('searching', done))
    return { picture: historySvg(explained), complaints: history.notes ?? [] }
  }
  const { run, complaints } = await openRun(input)
  const diagram = asHistory
    ? runHistorySvg(run, complaints.length === 0)
    : spaceTimeSvg(stepsOf(run, input))
  // Dropped onto the page, the picture opens as the run.
  return { picture: putInPicture(diagram, encodeRunFile(run)), complaints }
}

/** `a.raftrun.json` becomes `a.svg`, and another input of that name `a-2.svg`. */
function pictureName(input: string, used: Set<string>): string {
  const stem = /^[#<]/.test(input) ? 'run' : basename(input).replace(/(\.raftrun)?\.\w+$/, '')
  let name = stem
  for (let i = 2; used.has(name); i++) name = `${stem}-${i}`
  used.add(name)
  return `${name}.svg`
}
