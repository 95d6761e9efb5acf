import type { Speech, Theme } from '../../../playground/store/selection-store'
import { offerOf, type Action, type Offer } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { pageActions } from '../../actions/page-actions'
import { usePerform } from '../../actions/use-perform'
import { Choices } from '../../parts/Choices'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from '../../parts/menu/Menu.module.css'
import ownStyles from './Header.module.css'

const themes: readonly (readonly [Theme, string])[] = [
  ['auto', 'system'],
  ['light', 'light'],
  ['dark', 'dark'],
]
const speeches: readonly (readonly [Speech, string])[] = [
  ['off', 'off'],
  ['milestones', 'some'],
  ['all', 'everything'],
]

interface MenuItemsProps {
  /** Whether the menu has these, because the header doesn't. */
  readonly hasPresent: boolean
  readonly hasShare: boolean
  readonly onLeave: () => void
}

/** The header's menu. What few people need is under “More”. */
export function MenuItems({ hasPresent, hasShare, onLeave }: MenuItemsProps) {
  const { perform } = usePerform('notice')
  const { viewStore } = useStores()
  const { theme, hasKeys, speech } = useFrameStore(viewStore, (state) => ({
    theme: state.theme,
    hasKeys: state.hasKeys,
    speech: state.speech,
  }))
  const choose = (offer: Offer) => {
    onLeave()
    perform(offer)
  }
  const item = (action: Action<null>) => (
    <ActionButton className={styles.item} offer={offerOf(action, null)} perform={choose} />
  )
  return (
    <>
      {hasPresent && item(pageActions.present)}
      {hasShare && item(pageActions.share)}
      {item(pageActions.newCluster)}
      {item(pageActions.settings)}
      {item(pageActions.rules)}
      {item(pageActions.search)}
      {item(pageActions.help)}
      <Choices
        legend="Theme"
        options={themes}
        chosen={theme}
        onChoose={(chosen) => viewStore.setState({ theme: chosen })}
      />
      <details className={ownStyles.more}>
        <summary>More</summary>
        {item(pageActions.clusters)}
        {item(pageActions.http)}
        <Choices
          legend="Screen reader announcements"
          options={speeches}
          chosen={speech}
          onChoose={(chosen) => viewStore.setState({ speech: chosen })}
        />
        <label className={styles.check}>
          <input
            type="checkbox"
            checked={hasKeys}
            onChange={() => viewStore.setState({ hasKeys: !hasKeys })}
          />
          Single-key shortcuts
        </label>
      </details>
    </>
  )
}
