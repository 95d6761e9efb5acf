import type { Speech, Theme } from '../../../playground/store/selection-store'
import { offerOf, type Offer } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { pageActions } from '../../actions/page-actions'
import { usePerform } from '../../actions/use-perform'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from '../../parts/Menu.module.css'
import { themeWords } from '../../parts/use-theme'

const themes: readonly Theme[] = ['auto', 'light', 'dark']
const speeches: readonly (readonly [Speech, string])[] = [
  ['off', 'off'],
  ['milestones', 'milestones'],
  ['all', 'everything'],
]

const dialogs = ['rules', 'newCluster', 'clusters', 'share', 'options', 'http', 'help'] as const

interface MenuItemsProps {
  readonly onLeave: () => void
}

export function MenuItems({ onLeave }: MenuItemsProps) {
  const { perform } = usePerform('notice')
  const { viewStore } = useStores()
  const { theme, hasKeys, speech, hasPresent } = useFrameStore(viewStore, (state) => ({
    theme: state.theme,
    hasKeys: state.hasKeys,
    speech: state.speech,
    // A lesson has this in its own menu.
    hasPresent: state.route.page === 'sandbox' || state.route.page === 'debug',
  }))
  const items = hasPresent ? (['present', ...dialogs] as const) : dialogs
  const choose = (offer: Offer) => {
    onLeave()
    perform(offer)
  }
  return (
    <>
      {items.map((id) => (
        <ActionButton
          key={id}
          className={styles.item}
          offer={offerOf(pageActions[id], null)}
          perform={choose}
        />
      ))}
      <RadioGroup
        legend="Theme"
        options={themes.map((each) => [each, themeWords[each]])}
        chosen={theme}
        onChoose={(chosen) => viewStore.setState({ theme: chosen })}
      />
      <RadioGroup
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
    </>
  )
}

interface RadioGroupProps<T extends string> {
  readonly legend: string
  readonly options: readonly (readonly [T, string])[]
  readonly chosen: T
  readonly onChoose: (chosen: T) => void
}

function RadioGroup<T extends string>({ legend, options, chosen, onChoose }: RadioGroupProps<T>) {
  return (
    <fieldset className={styles.set}>
      <legend>{legend}</legend>
      {options.map(([name, words]) => (
        <label key={name}>
          <input
            type="radio"
            name={legend}
            checked={chosen === name}
            onChange={() => onChoose(name)}
          />
          {words}
        </label>
      ))}
    </fieldset>
  )
}
