import { useRef, useState } from 'react'

import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { chapters, lessonFiles } from '../../../course/lesson/course'
import {
  allDrafts,
  draftLabel,
  openDraft,
  openScenario,
  openScenarioFile,
  scenarioStore,
  scenarioTitle,
  type Draft,
} from '../../../playground/store/scenario-store'
import { FilePicker } from '../../parts/files/FilePicker'
import controls from '../../parts/Controls.module.css'
import { CopyLink } from '../../parts/CopyLink'
import { Problem } from '../../parts/Problem'
import { saveFile } from '../../parts/files/save-file'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import styles from './Scenario.module.css'

/** Buttons that load a scenario from the shown run, from a file or from the examples, and one that saves it. */
export function ScenarioFiles() {
  const name = useFrameStore(scenarioStore, (state) => state.name)
  const text = useFrameStore(scenarioStore, (state) => state.text)
  const drafts = useFrameStore(scenarioStore, allDrafts)
  const [latest] = drafts
  const { run: attempt, problem } = useRequest()
  const picker = useRef<HTMLInputElement>(null)

  return (
    <>
      <div className={controls.row}>
        <Examples drafts={drafts} />
        <button type="button" className={controls.small} onClick={() => picker.current?.click()}>
          Open…
        </button>
        <FilePicker
          ref={picker}
          accept=".raft,text/plain"
          aria-label="Open a scenario file"
          onPick={(file) => attempt(() => openScenarioFile(file))}
        />
        <button
          type="button"
          className={controls.small}
          onClick={() => saveFile(new Blob([text], { type: 'text/plain' }), `${name}.raft`)}
        >
          Save
        </button>
        <CopyLink
          link={new URL(scenarioLink(text), location.href).href}
          className={controls.small}
          attempt={attempt}
        />
        <WriteRun attempt={attempt} />
        {latest !== undefined && (
          <button type="button" className={controls.small} onClick={() => openDraft(latest)}>
            My draft of {scenarioTitle(latest)}
          </button>
        )}
      </div>
      <Problem text={problem} />
    </>
  )
}

interface Attempting {
  /** Does something, and shows why it failed. */
  readonly attempt: (what: () => Promise<void>) => void
}

function Examples({ drafts }: { readonly drafts: readonly Draft[] }) {
  return (
    <select
      className={`field ${styles.examples}`}
      aria-label="Open an example"
      value=""
      onChange={({ currentTarget: { value } }) => {
        const draft = drafts[Number(value)]
        const lesson = lessonFiles.find(({ name }) => name === value)
        if (draft !== undefined) openDraft(draft)
        else if (lesson !== undefined) openScenario(lesson.text, lesson.name)
      }}
    >
      <option value="" disabled>
        Examples
      </option>
      {chapters.map(({ title, files }) => (
        <optgroup key={title} label={title}>
          {files.map((file) => (
            <option key={file.name} value={file.name}>
              {scenarioTitle(file)}
            </option>
          ))}
        </optgroup>
      ))}
      {drafts.length > 0 && (
        <optgroup label="Your drafts">
          {drafts.map((draft, i) => (
            <option key={draft.text} value={i}>
              {draftLabel(draft)}
            </option>
          ))}
        </optgroup>
      )}
    </select>
  )
}

/** Writes the shown run down as a scenario, which takes a while if the run is long. */
function WriteRun({ attempt }: Attempting) {
  const { cluster, viewStore } = useStores()
  // The lesson editor shows a preview, but its cluster is the sandbox's.
  const label = useFrameStore(viewStore, ({ route }) =>
    route.page === 'edit' ? 'From the sandbox' : 'From this run',
  )
  const [done, setDone] = useState<number | null>(null)

  async function write(): Promise<void> {
    setDone(0)
    try {
      const { writtenRun } = await import('../../../playground/sharing/written-run')
      const { text } = await writtenRun(cluster, async (part) => {
        setDone(part)
        await new Promise((resolve) => requestAnimationFrame(resolve))
      })
      openScenario(text, 'run')
    } finally {
      setDone(null)
    }
  }

  return (
    <button
      type="button"
      className={controls.small}
      disabled={done !== null}
      onClick={() => attempt(write)}
    >
      {done === null ? label : `Writing ${Math.round(done * 100)} %`}
    </button>
  )
}
