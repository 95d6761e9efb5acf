import { solutionOf } from '../../../course/lesson/answers'
import { answerWords, type Lesson } from '../../../deck/lesson'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStoredWork } from '../../../runtime/storage/stored-work'
import styles from './Lesson.module.css'

/** The three questions about a rule that changes. In a lesson, three steps in a row ask them, and their names end in `id`. */
const rows = [
  { id: 'promise', label: 'Promise', prompt: 'What did the rule promise?' },
  { id: 'relies', label: 'Who relies', prompt: 'Who relies on that promise?' },
  { id: 'shortest', label: 'Shortest run', prompt: 'In which run does it matter?' },
] as const

interface MethodRowsProps {
  readonly lesson: Lesson
  readonly index: number
  readonly isAsking: boolean
}

/** The rows that the learner's answers have filled in so far. Null unless the step is one of the three, or is named `method` and looks back at them. */
export function MethodRows({ lesson: { steps }, index, isAsking }: MethodRowsProps) {
  const first =
    steps[index]?.name === 'method'
      ? steps.slice(0, index).findLastIndex(({ name }) => name?.endsWith(rows[0].id))
      : index - rows.findIndex(({ id }) => steps[index]?.name?.endsWith(id))
  const answers = rows.flatMap(({ id }, i) => {
    const step = steps[first + i]
    return step?.question != null && step.name?.endsWith(id) === true
      ? solutionOf(step.question)
      : []
  })
  if (first > index || answers.length !== rows.length) return null
  const filled = answers.slice(0, index - first + (isAsking ? 0 : 1)).map(answerWords)
  return (
    <div className={styles.method} role="group" aria-label="Method">
      {rows.map(({ label }, i) => (
        <p key={label}>
          <b>{label}</b> <span>{filled[i]}</span>
        </p>
      ))}
    </div>
  )
}

const storedNotes = openStoredWork(storageKeys.methodNotes, {
  what: (name) => `your notes on “${name}”`,
  file(notes, name) {
    const lines = rows.map(({ id, label }) => `${label}: ${notes[id] ?? ''}\n`)
    return new File(lines, `${name}-notes.txt`)
  },
})

/** The same rows for the learner's own words, before a prediction. They are kept under `name`, and never checked. */
export function MethodNotes({ name }: { readonly name: string | null }) {
  const notes = name === null ? null : storedNotes.read(name)
  return (
    <div className={styles.method} role="group" aria-label="Method">
      {rows.map(({ id, label, prompt }) => (
        <label key={label}>
          <b>{label}</b>{' '}
          <input
            placeholder={prompt}
            defaultValue={notes?.[id]}
            onChange={({ target }) =>
              name !== null && storedNotes.write(name, { [id]: target.value })
            }
          />
        </label>
      ))}
    </div>
  )
}
