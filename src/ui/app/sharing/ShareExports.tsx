import { useState } from 'react'

import { fileNameOf, maxFileSize, writeRunFile } from '../../../runtime/recording/run-file'
import { putInPicture } from '../../../runtime/recording/run-picture'
import { sizeText } from '../../../runtime/recording/size-text'
import { inSlices } from '../../../runtime/recording/in-slices'
import { sentenceOf } from '../../controls/time/shown-sentence'
import { Problem } from '../../parts/Section'
import { saveFile } from '../../parts/files/save-file'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { useSpoken } from '../../parts/use-spoken'
import { shownSlideStore } from '../../picture/slide/shown-slide'
import { stillOf } from '../../picture/slide/still'
import { pngOf, svgOfFrame } from '../../picture/slide/saved-frame'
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

/** A file, and a sentence about it. */
type Written = readonly [Blob, string]

/** Saves the run as files, for this page and for other tools. */
export function ShareExports({ shown, extent }: ShareExportsProps) {
  const { run, isBusy, problem } = useRequest()
  const [note, setNote] = useState('')
  useSpoken(note)
  const { drawFrame, ...writers } = useWriters(shown, extent)
  async function saveAs(ending: keyof typeof writers): Promise<void> {
    setNote('')
    const [file, said] = await writers[ending]()
    saveFile(file, fileNameOf(shown.header).replace('raftrun.json', ending))
    setNote(said)
  }
  async function copyAsPng(): Promise<void> {
    setNote('')
    const png = drawFrame().then(pngOf)
    try {
      // Safari lets a page copy only during a click, so the clipboard gets the promise.
      await navigator.clipboard.write([new ClipboardItem({ 'image/png': png })])
      setNote('The picture is copied. Paste it into a slide or a document.')
    } catch {
      saveFile(await png, fileNameOf(shown.header).replace('raftrun.json', 'png'))
      setNote('The browser does not let this page copy a picture, so it is downloaded.')
    }
  }
  const button = (label: string, ending: keyof typeof writers) => (
    <button
      type="button"
      className="btn"
      disabled={isBusy}
      onClick={() => run(() => saveAs(ending))}
    >
      {label}
    </button>
  )
  return (
    <div className={styles.exports}>
      {button('Download run', 'raftrun.json')}
      {button('Download as SVG', 'svg')}
      <button type="button" className="btn" disabled={isBusy} onClick={() => run(copyAsPng)}>
        Copy as PNG
      </button>
      <details>
        <summary className="kicker">For other tools</summary>
        {button('ShiViz log', 'shiviz.log')}
        {button('Playwright test', 'spec.ts')}
      </details>
      <p className="kicker">{note}</p>
      <Problem text={problem} />
    </div>
  )
}

/** The most events in files for tools that draw every event. */
const maxEvents = 5000

/** The function that writes each kind of file, by the end of its name, and the one that draws the frame. Large writers are loaded on demand. */
function useWriters(shown: Shown, extent: Extent) {
  const stores = useStores()
  const { selection, stage, grain } = stores.viewStore.getState()
  // The cluster may run on.
  const [still] = useState(() => stillOf(stores, selection))
  const last = lastEventOf(shown, extent)
  const first =
    last - Math.min(maxEvents, typeof extent === 'object' ? last - extent.after : last) + 1
  const steps = () => stores.cluster.events(first, last, shown.branch)
  const run = () => sharedFrom(stores, shown, extent)
  async function drawFrame(): Promise<string> {
    const slide = shownSlideStore.getState()
    if (slide !== null) return svgOfFrame(still, slide)
    if (stage !== 'space') {
      const { text } = sentenceOf(
        still.debugStore.getState(),
        still.clusterStore.getState(),
        false,
        grain,
      )
      return svgOfFrame(still, { sentence: text })
    }
    const { spaceTimeSvg } = await import('../../picture/space-time/space-time-svg')
    return spaceTimeSvg(await steps())
  }
  return {
    drawFrame,
    async 'raftrun.json'(): Promise<Written> {
      const file = new Blob(await inSlices(writeRunFile(await run())), { type: 'application/json' })
      return [file, sizeProblem(file) ?? `${fileNameOf(shown.header)}, ${sizeText(file.size)}.`]
    },
    async svg(): Promise<Written> {
      const drawn = await drawFrame()
      const link = await scenarioShown(stores, shown)
      const inside = link ?? (await inSlices(writeRunFile(await run()))).join('')
      const file = new Blob([putInPicture(drawn, inside)], { type: 'image/svg+xml' })
      const said = `The picture, ${sizeText(file.size)}. It contains the ${link === null ? 'run' : 'scenario'}: drop it on this page to open it.`
      return [file, sizeProblem(file) ?? said]
    },
    async 'shiviz.log'(): Promise<Written> {
      const { shivizLog } = await import('../../picture/space-time/shiviz')
      const file = new Blob([shivizLog(await steps())], { type: 'text/plain' })
      return [file, 'Upload this file in ShiViz. Its first line tells ShiViz how to read it.']
    },
    async 'spec.ts'(): Promise<Written> {
      const { testOfRun } = await import('../../../playground/sharing/recorded-test')
      const file = new Blob([await testOfRun(await run())], { type: 'text/plain' })
      return [file, 'A test that does the same. It needs the package raft-playground.']
    },
  }
}

/** Warns that this page can't open a file. Null if it can. */
function sizeProblem({ size }: Blob): string | null {
  if (size <= maxFileSize) return null
  return `The file has ${sizeText(size)}, but this page only opens files up to ${sizeText(maxFileSize)}. Share an earlier moment instead.`
}
