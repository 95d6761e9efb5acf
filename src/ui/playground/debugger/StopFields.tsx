import { useId } from 'react'

import {
  breakpointTypes,
  fieldsOf,
  titleOf,
  type Field,
  type FieldName,
} from '../../../runtime/recording/breakpoint'
import { messageTypes, roles } from '../../../runtime/recording/breakpoint-code'
import { serversOf } from '../../../core/world/queries'
import controls from '../../parts/Controls.module.css'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { ConditionField } from './ConditionField'
import styles from './StopWhen.module.css'
import type { StopDraft } from './stop-draft'
import { roleName } from '../../../core/explain/phrase'

interface StopFieldsProps {
  readonly draft: StopDraft
  readonly onChange: (changed: Partial<StopDraft>) => void
}

const offered = breakpointTypes.filter((type) => titleOf(type) !== null)

/** The fields for one kind of breakpoint. */
export function StopFields({ draft, onChange }: StopFieldsProps) {
  return (
    <>
      <ChoiceField
        label="When"
        choices={offered}
        chosen={draft.kind}
        wordsOf={(type) => titleOf(type) ?? ''}
        onChoose={(kind) => onChange({ kind })}
      />
      {fieldsOf(draft.kind).map(([name, field]) => (
        <StopField key={name} name={name} field={field} draft={draft} onChange={onChange} />
      ))}
    </>
  )
}

interface StopFieldProps extends StopFieldsProps {
  readonly name: FieldName
  readonly field: Field
}

function StopField({ name, field, draft, onChange }: StopFieldProps) {
  const { clusterStore } = useStores()
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world), 200)
  const { kind, label } = field
  if (kind === 'text')
    return (
      <ConditionField text={draft[name] ?? ''} onChange={(text) => onChange({ [name]: text })} />
    )
  if (kind === 'number')
    return (
      <div className={styles.field}>
        <label htmlFor="stop-number">{label}</label>
        <input
          id="stop-number"
          className={controls.select}
          inputMode="numeric"
          autoComplete="off"
          value={draft.number}
          onChange={({ target }) => onChange({ number: target.value })}
        />
      </div>
    )
  if (kind === 'role')
    return (
      <ChoiceField
        label={label}
        choices={roles}
        chosen={roles.find((role) => role === draft[name]) ?? 'leader'}
        wordsOf={roleName}
        onChoose={(role) => onChange({ [name]: role })}
      />
    )
  return (
    <ChoiceField<string | null>
      label={label}
      choices={[null, ...(kind === 'server' ? servers : messageTypes)]}
      chosen={draft[name] ?? null}
      wordsOf={(choice) => choice ?? 'any'}
      onChoose={(choice) => onChange({ [name]: choice })}
    />
  )
}

interface ChoiceFieldProps<T> {
  readonly label: string
  readonly choices: readonly T[]
  readonly chosen: T
  readonly wordsOf: (choice: T) => string
  readonly onChoose: (choice: T) => void
}

/** A labelled select box. */
function ChoiceField<T>({ label, choices, chosen, wordsOf, onChoose }: ChoiceFieldProps<T>) {
  const id = useId()
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{label}</label>
      <select
        id={id}
        className={controls.select}
        value={choices.indexOf(chosen)}
        onChange={({ target }) => {
          const choice = choices[Number(target.value)]
          if (choice !== undefined) onChoose(choice)
        }}
      >
        {choices.map((choice, i) => (
          <option key={wordsOf(choice)} value={i}>
            {wordsOf(choice)}
          </option>
        ))}
      </select>
    </div>
  )
}
