import { rove } from '../../../parts/roving'
import { useGestures, useScene } from '../../scene/SceneProvider'
import styles from '../Stage.module.css'
import { faultLines } from '../../faults/link-faults'
import { useStage } from '../../layout/stage-context'
import type { Link } from '../../layout/stage-layout'
import { linkState } from './world-ring'

interface LinkListProps {
  readonly onFocus: (link: string | null) => void
}

/** The links as a list of buttons, for keyboards and screen readers. */
export function LinkList({ onFocus }: LinkListProps) {
  const { links } = useStage().layout
  return (
    <ul
      className={styles.links}
      aria-label="Links"
      data-links
      onKeyDown={(event) => rove(event, event.currentTarget)}
      onBlur={() => onFocus(null)}
    >
      {links.map((link, i) => (
        <LinkButton key={`${link.a}-${link.b}`} link={link} isFirst={i === 0} onFocus={onFocus} />
      ))}
    </ul>
  )
}

interface LinkButtonProps extends LinkListProps {
  readonly link: Link
  readonly isFirst: boolean
}

function LinkButton({ link: { a, b }, isFirst, onFocus }: LinkButtonProps) {
  const { toggle } = useGestures()
  const state = useScene(({ world }) => linkState(world, a, b))
  const faults = useScene(({ world }) => (world === null ? [] : faultLines(world, a, b)))
  const isSelected = useScene(({ selection }) => {
    return selection?.type === 'link' && selection.a === a && selection.b === b
  })
  const said = {
    lossy: '',
    ok: '',
    off: '',
    cut: ', cut',
    there: `, cut from ${a} to ${b}`,
    back: `, cut from ${b} to ${a}`,
  }
  return (
    <li>
      <button
        type="button"
        className={styles.linkButton}
        tabIndex={isFirst ? 0 : -1}
        aria-pressed={isSelected}
        onFocus={() => onFocus(`${a}-${b}`)}
        onClick={() => toggle({ type: 'link', a, b }, isSelected)}
      >
        Link {a}–{b}
        {said[state]}
        {faults.map((words) => `, ${words}`).join('')}
      </button>
    </li>
  )
}
