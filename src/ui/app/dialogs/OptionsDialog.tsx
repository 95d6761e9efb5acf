import { useId, useState } from 'react'

import { optionNames } from '../../../core/explain/option-names'
import {
  defaultRaftOptions,
  paperOptions,
  raftOptions,
  type RaftOptions,
} from '../../../core/raft/index'
import { useNumberField } from '../../parts/Dial'
import { Dialog, type DialogState } from '../../parts/Dialog'
import styles from '../../parts/Dialog.module.css'
import { Problem, Section } from '../../parts/Section'
import { TabPanel, Tabs } from '../../parts/Tabs'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { RuleList } from './RuleList'
import {
  optionGroups,
  optionWords,
  optionsIn,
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
      <TabPanel name="settings" chosen={tab}>
        {tab === 'options' ? <OptionList /> : <RuleList />}
      </TabPanel>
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
        {Object.entries(optionGroups).map(([title, group]) => (
          <Section key={title} title={title}>
            {optionsIn(group).map((name) => (
              <Row key={name} name={name} options={options} set={set} />
            ))}
          </Section>
        ))}
      </div>
      <button type="button" className="btn" onClick={() => set(paperOptions)}>
        Reset to defaults
      </button>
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
  const option = raftOptions[name]
  const { help, unit = '', choices = {} }: OptionWords = optionWords[name]
  const field = useNumberField(Number(options[name] ?? 0), (value) => set({ [name]: value }))
  const ids = { id, 'aria-describedby': `${id}-help` }
  return (
    <div className={styles.setting}>
      <label htmlFor={id}>{optionNames[name]}</label>
      {option.type === 'switch' && (
        <input
          {...ids}
          type="checkbox"
          role="switch"
          checked={options[name] === true}
          onChange={(event) => set({ [name]: event.target.checked })}
        />
      )}
      {option.type === 'choice' && (
        <select
          {...ids}
          className="field"
          value={String(options[name])}
          onChange={(event) => set({ [name]: event.target.value })}
        >
          {Object.entries(choices).map(([value, words]) => (
            <option key={value} value={value}>
              {words}
            </option>
          ))}
        </select>
      )}
      {option.type === 'number' && (
        <span className="kicker">
          <input
            {...ids}
            {...field}
            className="field mono"
            type="number"
            inputMode="numeric"
            min={option.min}
            step={1}
          />{' '}
          {unit}
        </span>
      )}
      <p id={`${id}-help`} className="kicker">
        {help}
      </p>
    </div>
  )
}
