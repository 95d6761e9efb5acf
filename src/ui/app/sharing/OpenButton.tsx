import { useRef } from 'react'

import { FilePicker } from '../../parts/files/FilePicker'
import { Section } from '../../parts/Section'
import { useSpoken } from '../../parts/use-spoken'
import styles from './ShareDialog.module.css'
import { openAnyFile } from '../pages'
import { useOpenRun } from '../../playground/sharing/use-open-run'

/** Opens a file that the user picks. Files can also be dropped anywhere on the page. */
export function OpenButton({ onOpened }: { readonly onOpened: () => void }) {
  const picker = useRef<HTMLInputElement>(null)
  const { opening, open } = useOpenRun(openAnyFile)
  useSpoken(opening === null ? '' : `Opening ${opening.name}`)
  const onPick = async (file: File) => {
    if (await open(file)) onOpened()
  }
  return (
    <Section title="Open">
      <div className={styles.row}>
        <button type="button" className="btn" onClick={() => picker.current?.click()}>
          Open a run…
        </button>
        <p className="kicker">
          {opening === null
            ? 'You can also drop a .raftrun.json, .svg or .raft file, a history or a trace anywhere on the page.'
            : `Opening ${opening.name}`}
          {opening !== null && <span aria-hidden="true">: {Math.round(opening.done * 100)} %</span>}
        </p>
        <FilePicker
          ref={picker}
          aria-label="Run or scenario to open"
          accept=".json,.raftrun.json,.svg,.raft,.edn,.txt,.log,.jsonl,.gz"
          onPick={(file) => void onPick(file)}
        />
      </div>
    </Section>
  )
}
