import { useState } from 'react'

import { RequestError } from '../../../core/lib/request-error'
import { withWords } from '../../../playground/sharing/scenario-link'
import { shareAsFile } from '../../../playground/sharing/share-run'
import { fileNameOf, maxFileSize } from '../../../runtime/recording/run-file'
import { putInPicture } from '../../../runtime/recording/run-picture'
import { readWords } from '../../../runtime/recording/shared-run'
import { sizeText } from '../../../runtime/recording/size-text'
import dialogStyles from '../../parts/Dialog.module.css'
import { Problem } from '../../parts/Problem'
import { saveFile } from '../../parts/files/save-file'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { useSpoken } from '../../parts/use-spoken'
import { pngOf } from './saved-picture'
import styles from './ShareDialog.module.css'
import type { TypedWords } from './ShareLinkRow'
import { holdPicture } from './shown-picture'
import {
  lastEventOf,
  scenarioShown,
  sharedFrom,
  type Extent,
  type SharedMoment,
} from '../../playground/sharing/shared-from'

interface ShareExportsProps {
  readonly shown: SharedMoment
  readonly extent: Extent
  readonly words: TypedWords
}

/** A file, and a sentence about it. */
type Written = readonly [Blob, string]

/** Saves the run as files, for this page and for other tools. */
export function ShareExports(props: ShareExportsProps) {
  const { shown } = props
  const { run, isBusy, problem } = useRequest()
  const [note, setNote] = useState('')
  useSpoken(note)
  const { drawFrame, ...writers } = useWriters(props)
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
    <details className={dialogStyles.more}>
      <summary>Save as a file</summary>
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
    </details>
  )
}

/** The most events in files for tools that draw every event. */
const maxEvents = 5000

/** The function that writes each kind of file, by the end of its name, and the one that draws the frame. Large writers are loaded on demand. */
function useWriters({ shown, extent, words }: ShareExportsProps) {
  const stores = useStores()
  const [drawFrame] = useState(() => holdPicture(stores))
  const last = lastEventOf(shown, extent)
  const first =
    last - Math.min(maxEvents, typeof extent === 'object' ? last - extent.after : last) + 1
  const steps = () => stores.cluster.events(first, last, shown.branch)
  const run = async () => ({ ...(await sharedFrom(stores, shown, extent)), ...readWords(words) })
  return {
    drawFrame,
    async 'raftrun.json'(): Promise<Written> {
      const written = await shareAsFile(await run(), (text) => text)
      if (written === null) throw new RequestError(`${tooLarge} Share fewer steps.`)
      const file = new Blob([written.text], { type: 'application/json' })
      const said = `${fileNameOf(shown.header)}, ${sizeText(file.size)}.`
      return [file, written.isShortened ? `${said} ${shortened}` : said]
    },
    async svg(): Promise<Written> {
      const drawn = await drawFrame()
      const link = await scenarioShown(stores, shown)
      const written =
        link === null
          ? await shareAsFile(await run(), (text) => putInPicture(drawn, text))
          : { text: putInPicture(drawn, withWords(link, words)), isShortened: false }
      const file = new Blob([written?.text ?? drawn], { type: 'image/svg+xml' })
      const size = `The picture, ${sizeText(file.size)}.`
      if (written === null) return [file, `${size} It doesn’t contain the run. ${tooLarge}`]
      const said = `${size} It contains the ${link === null ? 'run' : 'scenario'}: drop it on this page to open it.`
      return [file, written.isShortened ? `${said} ${shortened}` : said]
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

const tooLarge = `The run is larger than the ${sizeText(maxFileSize)} that this page can open.`
const shortened = `Its quiet stretches are left out, because this page opens files up to ${sizeText(maxFileSize)}.`
