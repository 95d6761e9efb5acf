import { firstEventOf } from '../../../runtime/recording/shared-run'
import { count } from '../../../core/explain/words'
import styles from '../../parts/Dialog.module.css'
import { lastPart, momentOf, type Extent, type Shown } from '../../playground/sharing/shared-from'

interface ShareExtentProps {
  readonly shown: Shown
  /** The event of each step of the branch's story. */
  readonly steps: readonly number[]
  readonly extent: Extent
  readonly onChange: (extent: Extent) => void
}

/** Says what is shared, and lets the user choose how much. */
export function ShareExtent({ shown, steps, extent, onChange }: ShareExtentProps) {
  const choices = choicesOf(shown, steps)
  const place = placeWords(momentOf(shown, extent), steps)
  const alone = aloneWords(shown)
  return (
    <>
      <p className={styles.text}>
        The link opens this run as you see it, paused {place}.{alone !== null && ` ${alone}`}
      </p>
      {choices.length > 1 && (
        <fieldset className={styles.set}>
          <legend>How much of the run should it contain?</legend>
          {choices.map(([value, words]) => (
            <label key={value}>
              <input
                type="radio"
                name="extent"
                checked={extent === value}
                onChange={() => onChange(value)}
              />
              <b>{words}</b>
            </label>
          ))}
        </fieldset>
      )}
    </>
  )
}

function placeWords(event: number, steps: readonly number[]): string {
  const passed = steps.filter((each) => each <= event)
  if (passed.length === 0) return 'before its first step'
  return `${passed.at(-1) === event ? 'at' : 'after'} step ${passed.length}`
}

function choicesOf(
  { world, length, name, compared }: Shown,
  steps: readonly number[],
): readonly (readonly [Extent, string])[] {
  const isPart = length > world.count
  const [a, b] = compared?.names ?? ['', '']
  const isLong = world.count - firstEventOf(world.header) > 10 * lastPart
  const all = count(steps.length, 'step')
  const later = steps.filter((event) => event > world.count).length
  const without = later === 0 ? '' : `, without ${count(later, 'later step')}`
  if (!compared?.roles)
    return [
      ...(isPart ? [['branch', `The whole run, ${all}`] as const] : []),
      ['moment', `Up to this moment${without}`],
      ...(isLong ? [['last', `Only the last ${lastPart} events before it`] as const] : []),
    ]
  return [
    ['both', `Both branches, ${a} and ${b}, side by side`],
    ...(isPart ? [['branch', `Only ${name}, ${all}`] as const] : []),
    ['moment', isPart ? `Only ${name}, up to this moment${without}` : `Only ${name}`],
  ]
}

/** Why only one of the compared branches is shared, or null if both are. */
function aloneWords({ compared, name }: Shown): string | null {
  if (compared === null || compared.roles !== null) return null
  const [a, b] = compared.names
  return `${a} and ${b} are separate recordings, so only ${name} is shared.`
}
