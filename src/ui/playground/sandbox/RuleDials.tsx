import { capital } from '../../../core/explain/words'
import { faultsOf, type LinkRule } from '../../../core/server/links'
import { Dial } from '../../parts/Dial'

export interface RuleDialsProps {
  readonly rule: LinkRule
  readonly onChange: (rule: LinkRule) => void
}

/**
 * Sliders for what a link does to its messages. The minimum delay never exceeds the maximum: moving one past
 * the other moves both.
 */
export function RuleDials({ rule, onChange }: RuleDialsProps) {
  const { delayMinMs, delayMaxMs } = rule
  return (
    <>
      {faultsOf(rule).map(({ name, word, percent }) => (
        <Dial
          key={name}
          label={capital(word)}
          unit="%"
          max={100}
          value={percent}
          onCommit={(value) => onChange({ ...rule, [name]: value })}
        />
      ))}
      <Dial
        label="Delay from"
        unit="ms"
        max={500}
        value={delayMinMs}
        onCommit={(ms) =>
          onChange({ ...rule, delayMinMs: ms, delayMaxMs: Math.max(ms, delayMaxMs) })
        }
      />
      <Dial
        label="Delay to"
        unit="ms"
        max={500}
        value={delayMaxMs}
        onCommit={(ms) =>
          onChange({ ...rule, delayMaxMs: ms, delayMinMs: Math.min(ms, delayMinMs) })
        }
      />
    </>
  )
}
