import { useRef } from 'react'

import { Section } from '../../parts/Section'
import { useSpoken } from '../../parts/use-spoken'
import styles from './ShareDialog.module.css'
import { openAnyFile } from './open-any-file'
import { useOpenRun } from '../../playground/sharing/use-open-run'

/** Opens a file that the user picks. Files can also be dropped anywhere on the page. */
export function OpenButton({ onOpened }: { readonly onOpened: () => void }) {
  const picker = useRef<HTMLInputElement>(null)
  const { opening, open } = useOpenRun(openAnyFile)
  useSpoken(opening === null ? '' : `Opening ${opening.name}`)
  const onPick = async (picked: FileList | null) => {
    const file = picked?.[0]
    if (file !== undefined && (await open(file))) onOpened()
    if (picker.current !== null) picker.current.value = ''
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
        <input
          ref={picker}
          type="file"
          hidden
          aria-label="Run or scenario to open"
          accept=".json,.raftrun.json,.svg,.raft,.edn,.txt,.log,.jsonl,.gz"
          onChange={(event) => void onPick(event.target.files)}
        />
      </div>
    </Section>
  )
}
