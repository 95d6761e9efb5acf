import { useEffectEvent, useLayoutEffect, type RefObject } from 'react'

import { partGone } from '../layout/detail'
import { between, pointAt, type Lane, type Point } from '../layout/lane'
import type { RingFlight } from '../layout/ring-model'
import { useStage } from '../layout/stage-context'
import type { Standing } from './standing'

/** A new message glides from its sender to its place in this time. */
const glideMs = 180
/** How often places are checked while the compositor doesn't move the messages. */
export const stillIntervalMs = 50

type Element = RefObject<HTMLElement | null>

/**
 * While time runs, moves a message along its way with one animation, which the compositor plays at the display's rate.
 * `way` is null while it stands. `reach` is the part of its time after which it is at the end of that way.
 */
export function useFlying(
  element: Element,
  { sentAt, due }: RingFlight,
  way: Lane | null,
  reach: number,
  perMille: number,
): void {
  const { ring } = useStage()
  const key = JSON.stringify(way)
  useLayoutEffect(() => {
    const lane = JSON.parse(key) as Lane | null
    if (lane === null) return
    // Several points, because a lane may be bent.
    const frames = [0, 0.2, 0.4, 0.6, 0.8, 0.97, 1].map((offset) => ({
      offset,
      transform: translation(pointAt(lane, offset)),
      opacity: offset === 1 && reach < 1 ? 0 : 1,
    }))
    const duration = (reach * (due - sentAt)) / perMille
    const delay = (sentAt - ring.getState().now()) / perMille
    const animation = element.current?.animate(frames, { duration, delay, fill: 'both' })
    return () => animation?.cancel()
  }, [element, key, reach, sentAt, due, perMille, ring])
}

/** Lets a message that appears while time stands still glide out of its sender, except on paper or after a jump in time. */
export function useGlidingIn(element: Element, standing: Standing | undefined): void {
  const glide = useEffectEvent(() => {
    const { current } = element
    if (standing === undefined || current?.closest('[inert], [data-jump=true]') !== null) return
    current.animate({ transform: [offsetOf(standing.way.from, standing.at), 'none'] }, glideMs)
  })
  useLayoutEffect(() => glide(), [])
}

/** While recorded events are played, moves a standing message on to its receiver as its time passes. */
export function usePlayedWay(
  element: Element,
  flight: RingFlight,
  standing: Standing | undefined,
): void {
  const { loop } = useStage()
  useLayoutEffect(() => {
    const { current } = element
    if (standing === undefined || current === null) return
    const { at, way } = standing
    const remove = loop.add((now, { isPlayed }) => {
      const part = isPlayed?.() === true ? Math.max(0, 2 * partGone(flight, now) - 1) : 0
      current.style.translate = part === 0 ? '' : pixelsOf(between(at, way.to, part), at)
    }, stillIntervalMs)
    return () => {
      remove()
      current.style.translate = ''
    }
  }, [element, flight, standing, loop])
}

function translation({ x, y }: Point): string {
  return `translate(${Math.round(x)}px, ${Math.round(y)}px)`
}

function offsetOf(point: Point, from: Point): string {
  return translation({ x: point.x - from.x, y: point.y - from.y })
}

function pixelsOf(point: Point, from: Point): string {
  return `${Math.round(point.x - from.x)}px ${Math.round(point.y - from.y)}px`
}
