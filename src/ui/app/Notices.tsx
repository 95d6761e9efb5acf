import { useEffect, useRef } from 'react'

import { dismissNotices } from '../../playground/store/cluster-store'
import { asInLiveBranch } from '../../playground/store/debug-store'
import { speak } from '../../playground/store/spoken-store'
import { modeOf } from '../../route'
import type { Notice } from '../../runtime/cluster/cluster'
import { CloseButton, Icon } from '../parts/Icon'
import { lazy, Region } from '../parts/Region'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { NewVersionOffer } from './NewVersionOffer'
import styles from './Notices.module.css'
import { StickinessOffer } from './StickinessOffer'

// The first page doesn't wait for the story's words.
const BrokenSentence = lazy(async () => (await import('./BrokenSentence')).BrokenSentence)

const shown = 2

/** Messages for the user, shown above all panels until dismissed. */
export function Notices() {
  const { clusterStore, viewStore, place } = useStores()
  const route = useFrameStore(viewStore, (state) => state.route)
  // A slide names what is broken at its own step, which may be earlier than the servers' present.
  const isLesson = modeOf(route) === 'learn'
  const notices = useFrameStore(clusterStore, (state) => state.notices)
  // The cluster's own notices, whose ids are not negative, say nothing about other servers.
  const showsOtherServers = ['trace', 'workshop', 'figure2Run'].includes(route.page)
  // A notice about a server tells its present, which is not true yet at a past moment.
  const isPast = useFrameStore(clusterStore, (state) => state.present !== null)
  // The cluster's own notice about a server says why it has stopped, so it ends with that failure.
  const failures = useFrameStore(clusterStore, ({ world }) =>
    Object.fromEntries(Object.values(world?.servers ?? {}).map(({ id, failure }) => [id, failure])),
  )
  function isOver({ id, server, text }: Notice): boolean {
    if (id < 0 || server === null) return false
    const failure = failures[server]
    return failure == null || !text.endsWith(failure)
  }
  const newest = notices
    .filter(({ id }) => !showsOtherServers || id < 0)
    .filter(({ server }) => !isPast || server === null)
    .filter((notice) => !isOver(notice))
    .slice(-shown)
  useSpokenNotice(newest.at(-1))
  return (
    <section
      className={styles.notices}
      data-presenting={route.isPresenting}
      aria-label={newest.length > 0 ? 'Notices' : undefined}
    >
      {!isLesson && !showsOtherServers && <Alarm />}
      {!isLesson && !showsOtherServers && <StickinessOffer key={place?.visit} />}
      <NewVersionOffer />
      {newest.map(({ id, kind, text }) => (
        <div key={id} className={styles.notice} data-kind={kind}>
          <Icon name={kind === 'problem' ? 'warn' : 'help'} />
          <p>{text}</p>
          <CloseButton
            label={`Dismiss: ${text}`}
            onClick={() => dismissNotices(clusterStore, (notice) => notice.id === id)}
          />
        </div>
      ))}
    </section>
  )
}

/** Announces the newest notice, but not again when a later one is dismissed. */
function useSpokenNotice(notice: Notice | undefined): void {
  const said = useRef(new WeakSet<Notice>())
  useEffect(() => {
    if (notice === undefined || said.current.has(notice)) return
    said.current.add(notice)
    speak(notice.text, 'notice')
  }, [notice])
}

/** Reports a broken invariant, or a replay that differs from the workers. Nothing else interrupts the user. */
function Alarm() {
  const { clusterStore, debugStore } = useStores()
  const { found, divergence } = useFrameStore(clusterStore, ({ audit }) => ({
    found: audit?.violations[0],
    divergence: audit?.divergence ?? null,
  }))
  const first = useFrameStore(debugStore, (state) => found && asInLiveBranch(state, found))
  const isEmpty = divergence === null && first === undefined
  return (
    <div role="alert" className={styles.alarm} data-empty={isEmpty}>
      {divergence !== null && `The replay differs from the running servers: ${divergence}`}
      {divergence === null && first !== undefined && (
        <Region name="The sentence about a broken safety rule" isSmall>
          <BrokenSentence violation={first} />
        </Region>
      )}
    </div>
  )
}
