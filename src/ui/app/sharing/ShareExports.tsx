import { useState } from 'react'

import { fileNameOf, maxFileSize, writeRunFile } from '../../../runtime/recording/run-file'
import { putInPicture } from '../../../runtime/recording/run-picture'
import type { SharedRun } from '../../../runtime/recording/shared-run'
import { sizeText } from '../../../runtime/recording/size-text'
import { inSlices } from '../../../runtime/recording/in-slices'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { Problem } from '../../parts/Section'
import { saveFile } from '../../parts/files/save-file'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { useSpoken } from '../../parts/use-spoken'
import { stillOf } from '../../picture/slide/still'
import { pictureOf } from '../../picture/slide/svg-of'
import styles from './ShareDialog.module.css'
import {
  lastEventOf,
  scenarioShown,
  sharedFrom,
  type Extent,
  type Shown,
} from '../../playground/sharing/shared-from'

interface ShareExportsProps {
  readonly shown: Shown
  readonly extent: Extent
}

/** The run to export. It is read only when a format asks for it. */
interface ExportSource {
  readonly name: string
  readonly run: () => Promise<SharedRun>
  /** The last events, for tools that draw every event. */
  readonly steps: () => Promise<readonly RecordedStep[]>
  /** What is on the stage, as an SVG file. */
  readonly picture: () => Promise<string>
  /** The link to the scenario that is shown; null for any other run. */
  readonly scenario: () => Promise<string | null>
}

interface ExportFormat {
  readonly label: string
  /** The end of the file's name. */
  readonly ending: string
  /** Whether its button is one click further. */
  readonly isRare?: true
  /** Returns the file, and a sentence about it. */
  readonly write: (source: ExportSource) => Promise<readonly [Blob, string]>
}

/** The kinds of files in which a run can be saved, in the order of the buttons. Large writers are loaded on demand. */
const exportFormats: readonly ExportFormat[] = [
  {
    label: 'Download run',
    ending: 'raftrun.json',
    write: async ({ name, run }) => {
      const file = new Blob(await inSlices(writeRunFile(await run())), { type: 'application/json' })
      return [file, sizeProblem(file) ?? `${name}, ${sizeText(file.size)}.`]
    },
  },
  {
    label: 'ShiViz log',
    ending: 'shiviz.log',
    isRare: true,
    write: async ({ steps }) => {
      const { shivizLog } = await import('../../picture/space-time/shiviz')
      const file = new Blob([shivizLog(await steps())], { type: 'text/plain' })
      return [file, 'Upload this file in ShiViz. Its first line tells ShiViz how to read it.']
    },
  },
  {
    label: 'Playwright test',
    ending: 'spec.ts',
    isRare: true,
    write: async ({ run }) => {
      const { testOfRun } = await import('../../../playground/sharing/recorded-test')
      const file = new Blob([await testOfRun(await run())], { type: 'text/plain' })
      return [file, 'A test that does the same. It needs the package raft-playground.']
    },
  },
  {
    label: 'Download as SVG',
    ending: 'svg',
    write: async ({ picture, scenario, run }) => {
      const drawn = await picture()
      const link = await scenario()
      const inside = link ?? (await inSlices(writeRunFile(await run()))).join('')
      const file = new Blob([putInPicture(drawn, inside)], { type: 'image/svg+xml' })
      return [
        file,
        sizeProblem(file) ??
          `The picture, ${sizeText(file.size)}. It contains the ${link === null ? 'run' : 'scenario'}: drop it on this page to open it.`,
      ]
    },
  },
]

/** Warns that this page can't open a file. Null if it can. */
function sizeProblem({ size }: Blob): string | null {
  if (size <= maxFileSize) return null
  return `The file has ${sizeText(size)}, but this page only opens files up to ${sizeText(maxFileSize)}. Share an earlier moment instead.`
}

async function diagramOf(steps: readonly RecordedStep[]): Promise<string> {
  const { spaceTimeSvg } = await import('../../picture/space-time/space-time-svg')
  return spaceTimeSvg(steps, { filter: 'all', picked: null })
}

/** The most events in files for tools that draw every event. */
const maxEvents = 5000

/** Saves the run as files, for this page and for other tools. */
export function ShareExports({ shown, extent }: ShareExportsProps) {
  const stores = useStores()
  const { run, isBusy, problem } = useRequest()
  const [note, setNote] = useState('')
  useSpoken(note)
  const { selection, stage } = stores.viewStore.getState()
  // The cluster may run on.
  const [still] = useState(() => stillOf(stores, selection))
  const last = lastEventOf(shown, extent)
  const name = fileNameOf(shown.header)
  const first =
    last - Math.min(maxEvents, typeof extent === 'object' ? last - extent.after : last) + 1
  const steps = () => stores.cluster.events(first, last, shown.branch)
  const source: ExportSource = {
    name,
    run: () => sharedFrom(stores, shown, extent),
    steps,
    picture: async () => (stage === 'space' ? diagramOf(await steps()) : pictureOf(still)),
    scenario: () => scenarioShown(stores, shown),
  }
  async function saveAs({ ending, write }: ExportFormat): Promise<void> {
    setNote('')
    const [file, said] = await write(source)
    saveFile(file, name.replace('raftrun.json', ending))
    setNote(said)
  }
  const buttonOf = (format: ExportFormat) => (
    <button
      key={format.ending}
      type="button"
      className="btn"
      disabled={isBusy}
      onClick={() => run(() => saveAs(format))}
    >
      {format.label}
    </button>
  )
  return (
    <div className={styles.exports}>
      {exportFormats.filter(({ isRare }) => !isRare).map(buttonOf)}
      <details>
        <summary>For other tools</summary>
        {exportFormats.filter(({ isRare }) => isRare).map(buttonOf)}
      </details>
      <p>{note}</p>
      <Problem text={problem} />
    </div>
  )
}
