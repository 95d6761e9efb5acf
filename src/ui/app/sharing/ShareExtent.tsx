import { rangeOf, type StepRange } from '../../../playground/sharing/step-range'
import type { StoryStep } from '../../../playground/story/story-step'
import { count } from '../../../core/explain/words'
import { Choices } from '../../parts/Choices'
import styles from '../../parts/Dialog.module.css'
import own from './ShareDialog.module.css'
import { momentOf, type Extent, type SharedMoment } from '../../playground/sharing/shared-from'

interface ShareExtentProps {
  readonly shown: SharedMoment
  /** The branch's story. */
  readonly steps: readonly StoryStep[]
  readonly extent: Extent
  readonly onChange: (extent: Extent) => void
}

const someSteps = ['range', 'Only some steps'] as const
const earlierStepsNote = 'Earlier steps come along where the story needs them.'

/** Says what is shared, and lets the user choose how much. */
export function ShareExtent({ shown, steps, extent, onChange }: ShareExtentProps) {
  const range = typeof extent === 'object' ? extent : null
  const place = placeWords(momentOf(shown, extent), steps)
  const hasRange = steps.length > 1 && !shown.compared?.roles
  const choices = [...choicesOf(shown, steps), ...(hasRange ? [someSteps] : [])]
  const what = range === null ? 'this run as you see it' : rangeWords(range)
  const alone = aloneWords(shown)
  return (
    <>
      <p className={styles.text}>
        The link opens {what}, paused {place}.{alone !== null && ` ${alone}`}
        {range !== null && range.first > 0 && ` ${earlierStepsNote}`}
      </p>
      {choices.length > 1 && (
        <Choices
          legend="How much of the run should it contain?"
          options={choices.map(([value, words]) => [value, <b key={value}>{words}</b>])}
          chosen={typeof extent === 'object' ? 'range' : extent}
          onChoose={(value) =>
            onChange(value === 'range' ? rangeOf(steps, 0, steps.length - 1) : value)
          }
        >
          {range !== null && <RangeFields steps={steps} range={range} onChange={onChange} />}
        </Choices>
      )}
    </>
  )
}

interface RangeFieldsProps extends Pick<ShareExtentProps, 'steps' | 'onChange'> {
  readonly range: StepRange
}

/** Choosing one end beyond the other moves the other one too. */
function RangeFields({ steps, range: { first, last }, onChange }: RangeFieldsProps) {
  const field = (label: string, chosen: number, rangeWith: (step: number) => StepRange) => (
    <label>
      {label}
      <select
        className="field"
        value={chosen}
        onChange={({ target }) => onChange(rangeWith(target.selectedIndex))}
      >
        {steps.map(({ key, title }, i) => (
          <option key={key} value={i}>
            {i + 1}. {title}
          </option>
        ))}
      </select>
    </label>
  )
  return (
    <div className={own.range}>
      {field('From', first, (step) => rangeOf(steps, step, Math.max(step, last)))}
      {field('To', last, (step) => rangeOf(steps, Math.min(first, step), step))}
    </div>
  )
}

function rangeWords({ first, last }: StepRange): string {
  return first === last ? `step ${first + 1}` : `steps ${first + 1} to ${last + 1}`
}

function placeWords(event: number, steps: readonly StoryStep[]): string {
  const passed = steps.filter((step) => step.event <= event)
  if (passed.length === 0) return 'before its first step'
  return `${passed.at(-1)?.event === event ? 'at' : 'after'} step ${passed.length}`
}

function choicesOf(
  { world, length, name, compared }: SharedMoment,
  steps: readonly StoryStep[],
): readonly (readonly [Exclude<Extent, StepRange>, string])[] {
  const isPart = length > world.count
  const [a, b] = compared?.names ?? ['', '']
  const all = count(steps.length, 'step')
  const later = steps.filter(({ event }) => event > world.count).length
  const without = later === 0 ? '' : `, without ${count(later, 'later step')}`
  if (!compared?.roles)
    return [
      ...(isPart ? [['branch', `The whole run, ${all}`] as const] : []),
      ['moment', isPart ? `Up to this moment${without}` : `The whole run, ${all}`],
    ]
  return [
    ['both', `Both branches, ${a} and ${b}, side by side`],
    ...(isPart ? [['branch', `Only ${name}, ${all}`] as const] : []),
    ['moment', isPart ? `Only ${name}, up to this moment${without}` : `Only ${name}`],
  ]
}

/** Why only one of the compared branches is shared, or null if both are. */
function aloneWords({ compared, name }: SharedMoment): string | null {
  if (compared === null || compared.roles !== null) return null
  const [a, b] = compared.names
  return `${a} and ${b} were recorded or stored separately, so only ${name} is shared.`
}
