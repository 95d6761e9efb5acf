import { ruleRunStore, type OpenedRuleRun } from '../../../playground/store/rule-run-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { useSpoken } from '../../parts/use-spoken'
import styles from './Bands.module.css'

/** Says what came of a rule's run while one of its two branches is shown, and switches between them. */
export function RuleBand() {
  const { debugStore } = useStores()
  const shown = useFrameStore(debugStore, (state) => state.shown)
  const runs = useFrameStore(ruleRunStore, (state) => Object.values(state))
  const opened = runs.find(({ off, on }) => off.branch === shown || on.branch === shown)
  return opened && <Outcome opened={opened} side={opened.on.branch === shown ? 'on' : 'off'} />
}

const sides = ['off', 'on'] as const
type Side = (typeof sides)[number]
const labels: Readonly<Record<Side, string>> = { off: 'Without the rule', on: 'With the rule' }

function Outcome({ opened, side }: { readonly opened: OpenedRuleRun; readonly side: Side }) {
  const { viewStore } = useStores()
  const { goTo } = useRequest('notice')
  const isComparing = useFrameStore(viewStore, ({ stage }) => stage === 'compare')
  const { sentence } = opened[side]
  useSpoken(`${labels[side]}: ${sentence}`)
  const show = (chosen: Side) => {
    if (isComparing) viewStore.setState({ stage: 'ring' })
    goTo(opened[chosen].event, opened[chosen].branch)
  }
  const compared = { a: opened.off.branch, b: opened.on.branch }
  return (
    <div className={styles.rule} role="group" aria-label="What this rule protects">
      <p>
        <span>
          {labels[side]} “{opened.title}”:
        </span>{' '}
        {sentence}
      </p>
      <div>
        {sides.map((each) => (
          <button
            key={each}
            type="button"
            aria-pressed={each === side && !isComparing}
            onClick={() => show(each)}
          >
            {labels[each]}
          </button>
        ))}
        <button
          type="button"
          aria-pressed={isComparing}
          onClick={() => viewStore.setState({ stage: 'compare', compared })}
        >
          Compare
        </button>
      </div>
    </div>
  )
}
