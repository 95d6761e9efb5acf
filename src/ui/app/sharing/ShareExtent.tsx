import { firstEventOf } from '../../../playground/debug/recording/shared-run'
import { count } from '../../../core/explain/words'
import styles from '../../parts/Dialog.module.css'
import { lastPart, momentOf, type Extent, type Shown } from '../../playground/sharing/shared-from'

interface ShareExtentProps {
  readonly shown: Shown
  readonly extent: Extent
  readonly onChange: (extent: Extent) => void
}

/** Says what is shared, and lets the user choose how much. */
export function ShareExtent({ shown, extent, onChange }: ShareExtentProps) {
  const choices = choicesOf(shown)
  const moment = momentOf(shown, extent)
  const alone = aloneWords(shown)
  return (
    <>
      <p className={styles.text}>
        The link opens this run as you see it, paused at event {moment}.
        {alone !== null && ` ${alone}`}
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

function choicesOf({
  world,
  length,
  name,
  compared,
}: Shown): readonly (readonly [Extent, string])[] {
  const isPart = length > world.count
  const [a, b] = compared?.names ?? ['', '']
  const isLong = world.count - firstEventOf(world.header) > 10 * lastPart
  if (!compared?.roles)
    return [
      ['moment', `Up to this moment, event ${world.count}`],
      ...(isLong ? [['last', `Only the last ${lastPart} events before it`] as const] : []),
      ...(isPart ? [['branch', `The whole branch, ${count(length, 'event')}`] as const] : []),
    ]
  return [
    ['both', `Both branches, ${a} and ${b}, side by side`],
    ['moment', isPart ? `Only ${name}, up to event ${world.count}` : `Only ${name}`],
    ...(isPart ? [['branch', `Only ${name}, all ${count(length, 'event')}`] as const] : []),
  ]
}

/** Why only one of the compared branches is shared, or null if both are. */
function aloneWords({ compared, name }: Shown): string | null {
  if (compared === null || compared.roles !== null) return null
  const [a, b] = compared.names
  return `${a} and ${b} have no events in common, so only ${name} is shared.`
}
