import { useId } from 'react'

import { capital, count } from '../../../../core/explain/words'
import { allRules, type Rules } from '../../../../core/raft/index'
import { ruleGroups, ruleNames, ruleWords, type RuleName } from '../../../../core/raft/rule-table'
import type { Request } from '../../../../core/world/request'
import styles from '../../../parts/Dialog.module.css'
import { Problem } from '../../../parts/Problem'
import { Section } from '../../../parts/Section'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { useRequest } from '../../../parts/use-request'
import { DemoLink } from './RuleDemos'

/** Every rule of Raft that can be switched off, to see what goes wrong without it. */
export function RuleList() {
  const { clusterStore } = useStores()
  const { send, problem } = useRequest()
  const rules = useFrameStore(clusterStore, ({ world }) => world?.rules ?? allRules)
  const off = ruleNames.filter((name) => !rules[name])
  return (
    <>
      <p className={styles.text}>
        If you turn a rule off, all servers break it from now on. The page keeps checking the safety
        rules, and pauses when one is broken. {offText(off.length)}{' '}
        {off.length > 0 && (
          <button
            type="button"
            className={styles.link}
            onClick={() =>
              send(...off.map((rule): Request => ({ type: 'setRule', rule, isOn: true })))
            }
          >
            All on
          </button>
        )}
      </p>
      <Problem text={problem} />
      <div className={styles.columns}>
        {ruleGroups.map((group) => {
          const names = ruleNames.filter((name) => ruleWords[name].group === group)
          return (
            <Section key={group} title={capital(group)} note={groupText(names, rules)}>
              {names.map((name) => (
                <RuleRow
                  key={name}
                  name={name}
                  isOn={rules[name] === true}
                  onChange={(isOn) => send({ type: 'setRule', rule: name, isOn })}
                />
              ))}
            </Section>
          )
        })}
      </div>
    </>
  )
}

interface RuleRowProps {
  readonly name: RuleName
  readonly isOn: boolean
  readonly onChange: (isOn: boolean) => void
}

function RuleRow({ name, isOn, onChange }: RuleRowProps) {
  const id = useId()
  const { text, section, protects } = ruleWords[name]
  return (
    <div className={styles.setting} data-type="rule" data-off={!isOn}>
      <input
        id={id}
        type="checkbox"
        role="switch"
        aria-describedby={`${id}-help`}
        checked={isOn}
        onChange={(event) => onChange(event.target.checked)}
      />
      <label htmlFor={id}>{text}</label>
      <p className="kicker">
        <span id={`${id}-help`}>
          {section} · {protects === 'liveness' ? 'progress' : protects}
        </span>
        {' · '}
        <DemoLink
          name={name}
          className={styles.link}
          aria-label={`Show what breaks without: ${text}`}
        >
          Show&nbsp;what&nbsp;breaks
        </DemoLink>
      </p>
    </div>
  )
}

function offText(off: number): string {
  return off === 0
    ? `All ${ruleNames.length} rules are on.`
    : `${count(off, 'rule is', 'rules are')} off.`
}

function groupText(names: readonly RuleName[], rules: Rules): string {
  const off = names.filter((name) => !rules[name]).length
  return off === 0 ? 'all on' : `${off} of ${names.length} off`
}
