import { useId } from 'react'

import { optionNames } from '../../../../core/explain/option-names'
import { defaultRaftOptions, raftOptions, type RaftOptions } from '../../../../core/raft/index'
import { useNumberField } from '../../../parts/Dial'
import styles from '../../../parts/Dialog.module.css'
import { Problem } from '../../../parts/Problem'
import { Section } from '../../../parts/Section'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { useRequest } from '../../../parts/use-request'
import {
  optionGroups,
  optionWords,
  optionsIn,
  type OptionWords,
  type ShownOption,
} from './option-words'
import { TimingSection } from './TimingSection'

/** The options that don't affect safety. A change applies to every server at once. */
export function OptionList() {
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
      <TimingSection />
      <div className={styles.columns}>
        {Object.entries(optionGroups).map(([title, group]) => (
          <Section key={title} title={title}>
            {optionsIn(group).map((name) => (
              <Row key={name} name={name} options={options} set={set} />
            ))}
          </Section>
        ))}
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
