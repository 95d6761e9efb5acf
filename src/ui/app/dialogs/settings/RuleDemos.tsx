import type { ComponentProps, MouseEvent } from 'react'

import { capital } from '../../../../core/explain/words'
import { ruleGroups, ruleNames, ruleWords, type RuleName } from '../../../../core/raft/rule-table'
import { navigate } from '../../../../playground/store/navigate'
import { ruleLink } from '../../../../route'
import { Dialog, type DialogState } from '../../../parts/Dialog'
import dialogStyles from '../../../parts/Dialog.module.css'
import { useStores } from '../../../parts/stores'
import styles from './RuleDemos.module.css'

/** The rules of the paper's Figure 2 whose runs are the best ones to begin with. */
const firstRules: readonly RuleName[] = [
  'oneVotePerTerm',
  'majorityElects',
  'voteOnlyForUpToDateLog',
  'majorityCommits',
  'checkPreviousEntry',
  'commitOnlyOwnTerm',
]

/** For each rule, a short run in which it is missing. None of them changes the user's cluster. */
export function RuleDemos({ isOpen, onClose }: DialogState) {
  const { viewStore } = useStores()
  const showRules = () => viewStore.setState({ dialog: 'settings', settingsTab: 'rules' })
  const others = ruleNames.filter((name) => !firstRules.includes(name))
  return (
    <Dialog title="What breaks without a rule" isOpen={isOpen} onClose={onClose}>
      <p className={dialogStyles.text}>
        Choose a rule to see a short run without it. Your own cluster stays as it is.
      </p>
      <Demos names={firstRules} />
      <details className={dialogStyles.more}>
        <summary>{others.length} more rules</summary>
        {ruleGroups.map((group) => (
          <section key={group}>
            <h3>{capital(group)}</h3>
            <Demos names={others.filter((name) => ruleWords[name].group === group)} />
          </section>
        ))}
      </details>
      <p className="muted">
        To turn rules off in your own cluster, see{' '}
        <button type="button" className={dialogStyles.link} onClick={showRules}>
          Rules in Settings
        </button>
        .
      </p>
    </Dialog>
  )
}

function Demos({ names }: { readonly names: readonly RuleName[] }) {
  return (
    <ul className={styles.demos}>
      {names.map((name) => {
        const { text, protects } = ruleWords[name]
        return (
          <li key={name}>
            <DemoLink name={name}>
              <b>{text}</b>{' '}
              <span>
                Without it, {protects === 'liveness' ? 'progress stops' : `${protects} breaks`}.
              </span>
            </DemoLink>
          </li>
        )
      })}
    </ul>
  )
}

/** The link to the run that shows what breaks without a rule. */
export function DemoLink({ name, ...anchor }: ComponentProps<'a'> & { readonly name: RuleName }) {
  const { viewStore } = useStores()
  const href = ruleLink(name)
  const onFollow = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return
    // The link takes over the dialog's history entry, and opens anew if it is the current address.
    event.preventDefault()
    navigate(viewStore, { page: 'link', kind: 'rule', link: href })
  }
  return <a href={href} onClick={onFollow} {...anchor} />
}
