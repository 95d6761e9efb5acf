import { memo } from 'react'

import { useFrameStore } from '../../parts/use-frame-store'
import styles from './LinkLine.module.css'
import { headingOf, pathOf, pointAt, type Lane, type Point } from '../layout/lane'
import { useStage } from '../layout/stage-context'
import type { Link } from '../layout/stage-layout'

/** All links between servers, drawn below them. */
export function Links() {
  return (
    <svg className={styles.layer} aria-hidden="true">
      {useStage().layout.links.map(({ a, b }) => (
        <LinkLine key={`${a}-${b}`} a={a} b={b} />
      ))}
    </svg>
  )
}

/**
 * A link as a quiet line. It is dotted if one end is down, and red if it has a fault: dashed if it loses or delays messages,
 * with a gap and ✕ if it is cut, or an arrow into ✕ if only one direction is. No link crosses a partition.
 */
const LinkLine = memo(function LinkLine({ a, b }: Link) {
  const { ring, layout, focusedLink, sides, divide } = useStage()
  const id = `${a}-${b}`
  const state = useFrameStore(ring, ({ linkOf }) => linkOf?.({ a, b }) ?? 'ok')
  const isSelected = useFrameStore(ring, ({ selection }) => {
    if (selection?.type !== 'link') return false
    return (selection.a === a && selection.b === b) || (selection.a === b && selection.b === a)
  })
  const hasLeader = useFrameStore(ring, ({ discOf }) =>
    [a, b].some((end) => discOf(end)?.role === 'leader'),
  )
  const { onPick } = ring.getState()
  const line = layout.line(a, b)
  const isHot = isSelected || focusedLink === id
  const isAcross = sides.length > 0 && state === 'cut'
  if (line === null || (isAcross && !isHot)) return null
  // Only their link shows that two servers with a fence each are on one side.
  const isTelling = hasLeader || isHot || divide?.fenced.includes(a) === true
  const { x, y } = pointAt(line, 0.5)
  return (
    <g data-link={id} data-cut={state}>
      {isHot && <path className={styles.halo} d={pathOf(line)} />}
      <path
        className={styles.line}
        d={state === 'cut' ? pathWithGap(line) : pathOf(line)}
        data-state={state}
        data-hot={isHot}
        data-faint={layout.servers.size > 5 && !isTelling && ['ok', 'off'].includes(state)}
      />
      {state === 'cut' && (
        <path className={styles.cross} d={`M${x - 6} ${y - 6}l12 12m0-12l-12 12`} />
      )}
      {(state === 'there' || state === 'back') && (
        <OneWay x={x} y={y} heading={headingOf(line) + (state === 'back' ? 180 : 0)} />
      )}
      {onPick !== undefined && (
        <path
          className={styles.hit}
          d={pathOf(line)}
          onClick={() => onPick({ type: 'link', a, b }, isSelected)}
        />
      )}
    </g>
  )
})

/** The line with room for a cross in its middle. */
function pathWithGap(line: Lane): string {
  const part = (start: number, end: number) =>
    pathOf({
      from: pointAt(line, start),
      to: pointAt(line, end),
      bend: pointAt(line, (start + end) / 2),
    })
  return part(0, 0.46) + part(0.54, 1)
}

/** An arrow that ends at a cross, on the side of the link where messages are lost. */
function OneWay({ x, y, heading }: Point & { readonly heading: number }) {
  return (
    <g transform={`translate(${x} ${y}) rotate(${heading})`}>
      <path className={styles.stub} d="M-30 7H-10" />
      <path className={styles.tip} d="M-4 7l-10-4v8z" />
      <path className={styles.cross} d="M1 2l10 10m0-10l-10 10" />
    </g>
  )
}
