import { useId, useRef, useState, type SubmitEvent } from 'react'

import { roleName } from '../../../core/explain/phrase'
import { serversOf } from '../../../core/world/queries'
import { speak } from '../../../playground/store/spoken-store'
import {
  breakpointText,
  breakpointTypes,
  fieldsOf,
  titleOf,
  type Breakpoint,
  type Field,
  type FieldName,
} from '../../../runtime/recording/breakpoint'
import { messageTypes, roles } from '../../../runtime/recording/breakpoint-code'
import { breakpointActions } from '../../actions/debugger-actions'
import controls from '../../parts/Controls.module.css'
import { Problem } from '../../parts/Problem'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { ConditionField } from './ConditionField'
import type { RunUntil } from './StopWhen'
import styles from './StopWhen.module.css'
import { breakpointOf, firstDraft, type StopDraft } from './stop-draft'

interface StopFormProps {
  readonly until: RunUntil
  readonly onAdd: (breakpoint: Breakpoint) => void
}

/** The form for a new breakpoint. The user adds it to the list, or runs on or back until it is hit once. */
export function StopForm({ until, onAdd }: StopFormProps) {
  const [draft, setDraft] = useState(firstDraft)
  const [problem, setProblem] = useState<string | null>(null)
  const form = useRef<HTMLFormElement>(null)
  const made = breakpointOf(draft)
  const isUnderWay = made.type === 'made' && until.isRunningTo(made.breakpoint)

  function change(changed: Partial<StopDraft>): void {
    setDraft({ ...draft, ...changed })
    setProblem(null)
  }

  /** Calls `act` with the breakpoint, or shows what is wrong with the form. */
  function withMade(act: (breakpoint: Breakpoint) => void): void {
    if (made.type === 'made') return act(made.breakpoint)
    // A mistake in a condition is shown beside the condition.
    if (made.column === null) setProblem(made.sentence)
    const input = form.current?.querySelector<HTMLInputElement | HTMLTextAreaElement>(
      'input, textarea',
    )
    input?.focus()
    if (made.column !== null) input?.setSelectionRange(made.column - 1, made.column)
  }

  function onSubmit(event: SubmitEvent): void {
    event.preventDefault()
    withMade((breakpoint) => {
      onAdd(breakpoint)
      speak(`Added: ${breakpointText(breakpoint)}.`)
    })
  }

  return (
    <form
      ref={form}
      id="stop-form"
      className={styles.form}
      aria-label="Stop when"
      noValidate
      onSubmit={onSubmit}
    >
      <StopFields draft={draft} onChange={change} />
      <Problem text={problem} />
      <div className={`${controls.row} ${styles.ends}`}>
        <button type="submit" className={controls.small}>
          Add breakpoint
        </button>
        <button
          type="button"
          className={controls.small}
          disabled={until.isBusy}
          onClick={() => withMade(until.runBack)}
        >
          {breakpointActions.runBack.label}
        </button>
        <button
          type="button"
          className={controls.small}
          disabled={until.isBusy && !isUnderWay}
          onClick={() => withMade(until.toggle)}
        >
          {breakpointActions.runOrStop.label({ runs: isUnderWay ? 'this' : null })}
        </button>
      </div>
    </form>
  )
}

interface StopFieldsProps {
  readonly draft: StopDraft
  readonly onChange: (changed: Partial<StopDraft>) => void
}

const offered = breakpointTypes.filter((type) => titleOf(type) !== null)

/** The fields for one kind of breakpoint. */
function StopFields({ draft, onChange }: StopFieldsProps) {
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
        <label className="kicker" htmlFor="stop-number">
          {label}
        </label>
        <input
          id="stop-number"
          className="field"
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
      <label className="kicker" htmlFor={id}>
        {label}
      </label>
      <select
        id={id}
        className="field"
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
