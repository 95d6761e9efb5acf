import { useRef, useState } from 'react'

import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { chapters } from '../../../course/lesson/course'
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
import { MenuButton, MenuGroup, MenuItem } from '../../parts/menu/MenuButton'
import { Problem } from '../../parts/Problem'
import { saveFile } from '../../parts/files/save-file'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'

/** Buttons that load a scenario from the shown run, a file, the examples or the drafts, and one that saves it. */
export function ScenarioFiles() {
  const name = useFrameStore(scenarioStore, (state) => state.name)
  const text = useFrameStore(scenarioStore, (state) => state.text)
  const { run: attempt, problem } = useRequest()
  const picker = useRef<HTMLInputElement>(null)

  return (
    <>
      <div className={controls.row}>
        <Examples />
        <Drafts />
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
      </div>
      <Problem text={problem} />
    </>
  )
}

interface Attempting {
  /** Does something, and shows why it failed. */
  readonly attempt: (what: () => Promise<void>) => void
}

function Examples() {
  return (
    <MenuButton name="Examples" className={controls.small}>
      {chapters.map(({ title, files }) => (
        <MenuGroup key={title} name={title}>
          {files.map((file) => (
            <MenuItem
              key={file.name}
              label={scenarioTitle(file)}
              onChoose={() => openScenario(file.text, file.name)}
            />
          ))}
        </MenuGroup>
      ))}
    </MenuButton>
  )
}

/** The menu is shown even without drafts. Otherwise opening the last one would remove the button that has the focus. */
function Drafts() {
  const drafts = useFrameStore(scenarioStore, allDrafts)
  const name = drafts.length === 0 ? 'Your drafts' : `Your drafts (${drafts.length})`
  return (
    <MenuButton name={name} className={controls.small}>
      <DraftItems drafts={drafts} />
    </MenuButton>
  )
}

/** A component of its own, so that the drafts are compared only while the menu is open. */
function DraftItems({ drafts }: { readonly drafts: readonly Draft[] }) {
  const open = useFrameStore(scenarioStore, (state) => state)
  if (drafts.length === 0) {
    const whyNot = 'A text that you have typed is kept here when you open another one.'
    return <MenuItem label="No other drafts" whyNot={whyNot} onChoose={() => {}} />
  }
  return drafts.map((draft) => (
    <MenuItem
      key={draft.text}
      label={draftLabel(draft, [open, ...drafts])}
      onChoose={() => openDraft(draft)}
    />
  ))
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
