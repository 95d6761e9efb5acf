import { useId, useState } from 'react'

import {
  defaultRaftOptions,
  paperOptions,
  raftOptions,
  type RaftOptions,
} from '../../../core/raft/index'
import { Dialog, type DialogState } from '../../parts/Dialog'
import styles from '../../parts/Dialog.module.css'
import { Problem } from '../../parts/Section'
import { Tabs } from '../../parts/Tabs'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { RuleList } from './RuleList'
import {
  optionGroups,
  optionWords,
  shownOptions,
  type OptionWords,
  type ShownOption,
} from './option-words'

const tabs = [
  { id: 'options', words: 'Options' },
  { id: 'rules', words: 'Rules' },
] as const

/** Everything about Raft that can be changed. */
export function OptionsDialog({ isOpen, onClose }: DialogState) {
  const [tab, setTab] = useState<'options' | 'rules'>('options')
  return (
    <Dialog title="Options and rules" isOpen={isOpen} onClose={onClose}>
      <Tabs
        name="settings"
        label="Settings"
        className={styles.tabs}
        tabs={tabs}
        chosen={tab}
        onChoose={setTab}
      />
      <div id="settings-panel" role="tabpanel" aria-labelledby={`settings-${tab}`}>
        {tab === 'options' ? <OptionList /> : <RuleList />}
      </div>
    </Dialog>
  )
}

/** The options that don't affect safety. A change applies to every server at once. */
function OptionList() {
  const { clusterStore } = useStores()
  const { send, problem } = useRequest()
  const options = useFrameStore(clusterStore, ({ world }) => world?.options ?? defaultRaftOptions)
  const set = (changed: Partial<RaftOptions>) => send({ type: 'setOptions', options: changed })
  return (
    <>
      <p className={styles.text}>
        These options don’t affect safety, except for lease and local reads. Changes apply
        immediately.
      </p>
      <Problem text={problem} />
      <div className={styles.columns}>
        {optionGroups.map((group) => (
          <section key={group}>
            <h3>{group}</h3>
            {shownOptions
              .filter((name) => optionWords[name].group === group)
              .map((name) => (
                <Row key={name} name={name} options={options} set={set} />
              ))}
          </section>
        ))}
      </div>
      <div className={styles.row}>
        <button type="button" className="btn" onClick={() => set(paperOptions)}>
          Reset to defaults
        </button>
      </div>
    </>
  )
}

interface RowProps {
  readonly name: ShownOption
  readonly options: RaftOptions
  readonly set: (changed: Partial<RaftOptions>) => void
}

function Row({ name, options, set }: RowProps) {
  const id = useId()
  const help = `${id}-help`
  return (
    <div className={styles.setting}>
      <label htmlFor={id}>{optionWords[name].label}</label>
      <Control id={id} help={help} name={name} options={options} set={set} />
      <p id={help}>{optionWords[name].help}</p>
    </div>
  )
}

function Control({
  id,
  help,
  name,
  options,
  set,
}: RowProps & { readonly id: string; readonly help: string }) {
  const option = raftOptions[name]
  const { unit = '', choices = {} }: OptionWords = optionWords[name]
  switch (option.type) {
    case 'switch':
      return (
        <input
          id={id}
          type="checkbox"
          role="switch"
          aria-describedby={help}
          checked={options[name] === true}
          onChange={(event) => set({ [name]: event.target.checked })}
        />
      )
    case 'choice':
      return (
        <select
          id={id}
          aria-describedby={help}
          value={String(options[name])}
          onChange={(event) => set({ [name]: event.target.value })}
        >
          {Object.entries(choices).map(([value, words]) => (
            <option key={value} value={value}>
              {words}
            </option>
          ))}
        </select>
      )
    case 'number':
      return (
        <NumberField
          id={id}
          help={help}
          unit={unit}
          min={option.min}
          value={Number(options[name] ?? 0)}
          onCommit={(value) => set({ [name]: value })}
        />
      )
  }
}

interface NumberFieldProps {
  readonly id: string
  readonly help: string
  readonly unit: string
  readonly min: number
  readonly value: number
  readonly onCommit: (value: number) => void
}

/** Commits the number on Enter, or when the field loses the focus. */
function NumberField({ id, help, unit, min, value, onCommit }: NumberFieldProps) {
  const [draft, setDraft] = useState<string | null>(null)
  const commit = () => {
    if (draft === null) return
    setDraft(null)
    const chosen = Number(draft)
    if (draft.trim() !== '' && chosen !== value) onCommit(chosen)
  }
  return (
    <span>
      <input
        id={id}
        type="number"
        inputMode="numeric"
        aria-describedby={help}
        min={min}
        step={1}
        value={draft ?? String(value)}
        onChange={(event) => setDraft(event.target.value)}
        onBlur={commit}
        onKeyDown={(event) => {
          if (event.key === 'Enter') commit()
        }}
      />{' '}
      {unit}
    </span>
  )
}
