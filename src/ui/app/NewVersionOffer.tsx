import { useStore } from 'zustand'

import { newVersionStore } from '../../playground/store/new-version-store'
import { CloseButton, Icon } from '../parts/Icon'
import { useSpoken } from '../parts/use-spoken'
import styles from './Notices.module.css'

const text = 'There is a new version of this page. Your cluster stays if you reload.'

/** Unlike a notice, the offer stays when the user goes to another page. */
export function NewVersionOffer() {
  const { isOffered } = useStore(newVersionStore)
  useSpoken(isOffered ? text : '')
  if (!isOffered) return null
  return (
    <div className={styles.notice} data-kind="info">
      <Icon name="help" />
      <p>{text}</p>
      <button type="button" className="btn" onClick={() => location.reload()}>
        Reload
      </button>
      <CloseButton
        label={`Dismiss: ${text}`}
        onClick={() => newVersionStore.setState({ isOffered: false })}
      />
    </div>
  )
}
