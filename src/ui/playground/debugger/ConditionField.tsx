import { evaluatePredicate } from '../../../core/world/predicate/predicate-holds'
import { parsePredicate } from '../../../core/world/predicate/predicate-parse'
import type { World } from '../../../core/world/world'
import controls from '../../parts/Controls.module.css'
import problemStyles from '../../parts/Problem.module.css'
import { keyOf } from '../../parts/pressed-key'
import { Fields } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useSpoken } from '../../parts/use-spoken'
import styles from './StopWhen.module.css'

interface ConditionFieldProps {
  readonly text: string
  readonly onChange: (text: string) => void
}

/**
 * The field for a condition over the cluster's state. It shows mistakes while the user types, and whether the
 * condition holds now.
 */
export function ConditionField({ text, onChange }: ConditionFieldProps) {
  const { clusterStore } = useStores()
  const hint = useFrameStore(clusterStore, ({ world }) => hintOf(text, world), 200)
  useSpoken(hint.sentence)
  return (
    <>
      <div className={styles.wide}>
        <label className="kicker" htmlFor="stop-condition">
          Condition
        </label>
        <textarea
          id="stop-condition"
          className="field"
          rows={2}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          autoCorrect="off"
          value={text}
          aria-invalid={hint.isWrong}
          aria-describedby="condition-hint"
          onChange={({ target }) => onChange(target.value.replace(/\s/g, ' '))}
          onKeyDown={(event) => {
            if (keyOf(event) !== 'Enter') return
            event.preventDefault()
            event.currentTarget.form?.requestSubmit()
          }}
        />
      </div>
      <p
        id="condition-hint"
        className={hint.isWrong ? problemStyles.problem : `kicker ${styles.hint}`}
      >
        {hint.sentence}
      </p>
      <ConditionHelp />
    </>
  )
}

interface ConditionHint {
  readonly isWrong: boolean
  readonly sentence: string
}

function hintOf(text: string, world: World | null): ConditionHint {
  if (text.trim() === '') return { isWrong: false, sentence: 'For example: any(S.commit > 3)' }
  const parsed = parsePredicate(text)
  if (parsed.type === 'wrong') return { isWrong: true, sentence: parsed.sentence }
  if (world === null) return { isWrong: false, sentence: '' }
  const { holds, unknown } = evaluatePredicate(parsed.predicate, world)
  if (unknown !== null) return { isWrong: false, sentence: `False now: ${unknown}.` }
  return { isWrong: false, sentence: holds ? 'True now.' : 'False now.' }
}

const rows: readonly (readonly [string, string])[] = [
  ['S1.role', 'follower, preCandidate, candidate, leader or down'],
  ['S1.term  .vote  .leader', 'its term, its vote, its leader (or null)'],
  ['S1.commit  .applied  .stored', 'the last index that it has committed, applied, stored'],
  ['S1.last  .lastTerm  .log', 'its last index, that entry’s term, the number of entries'],
  ['S1.snapshot', 'the last index in its snapshot, or 0'],
  ['S1.kv.x', 'its value of x: compare with a number, a "text" or null'],
  ['S1.votes', 'its votes in this election'],
  ['S1.timeout', 'milliseconds until its election timeout'],
  ['S1.up  .frozen  .writing', 'true or false'],
  ['S1.match.S3  S1.next.S3', 'matchIndex and nextIndex of leader S1 for S3'],
  ['leaders  term  committed', 'number of leaders, highest term, highest commit index'],
  ['inFlight  time', 'messages in flight; world time in ms'],
  [
    'any(S.role == leader)',
    'true for at least one server; all(…): for every server; count(…): how many',
  ],
  ['any(S.vote == S and any(T: …))', 'use another letter in a nested condition'],
  ['+  -  ==  !=  <  <=  >  >=', 'for numbers; servers and roles have only == and !='],
  ['and  or  not  ( )', 'combine conditions'],
]

/** A short description of the condition language. */
function ConditionHelp() {
  return (
    <details className={controls.folded}>
      <summary>Syntax</summary>
      <Fields untranslated="names" className={styles.help} of={rows} />
      <p className={controls.say}>
        The names of Figure 2 are known too: S1.currentTerm, S1.votedFor, S1.commitIndex,
        S1.nextIndex.S3.
      </p>
      <p className={controls.say}>
        If a server has no such value, the condition is false: a crashed server has no commit index.
      </p>
    </details>
  )
}
