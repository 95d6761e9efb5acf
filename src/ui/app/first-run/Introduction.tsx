import { useMemo } from 'react'

import type { World } from '../../../core/world/world'
import { PageBar } from '../../controls/header/PageBar'
import { useOpenLesson, useStores } from '../../parts/stores'
import { WorldColours } from '../../parts/TermColours'
import { usePolled } from '../../parts/use-polled'
import { useSpokenSentence } from '../../parts/use-spoken'
import { ShownCommands } from '../../picture/commands/ShownCommands'
import { Rows } from '../../picture/rows/Rows'
import { Stage } from '../../picture/stage/world/Stage'
import { StepMarks } from '../../picture/stage/world/StepMarks'
import pageStyles from './FirstRunPage.module.css'
import {
  drainingText,
  healedText,
  partedText,
  rivalsText,
  settledText,
  votingText,
} from './first-run-words'
import styles from './Introduction.module.css'
import type { FirstRun } from './use-first-run'

const parts = ['The leader crashes', 'Two leaders', 'One log again'] as const
const partOf: Partial<Record<FirstRun['state'], number>> = {
  parted: 1,
  rivals: 1,
  healed: 2,
  over: parts.length,
}

/**
 * Explains what happens after the visitor's first crash, with the numbers of this run. The ring stays where the first
 * page has it, and logs, tools and sentence stand where the sandbox has them.
 */
export function Introduction({ firstRun }: { readonly firstRun: FirstRun }) {
  const { clusterStore } = useStores()
  const part = partOf[firstRun.state] ?? 0
  const isHealed = firstRun.state === 'healed'
  // The story goes on to the restarted server, but the last caption stays with the replaced entry.
  const beforeHeal = useMemo(
    () => (isHealed ? clusterStore.getState().world : null),
    [isHealed, clusterStore],
  )
  return (
    <WorldColours>
      <StepMarks>
        <ShownCommands>
          <main className={pageStyles.page}>
            <div className={pageStyles.stage}>
              <Stage hasCaptions />
            </div>
            <section className={styles.sentence} aria-label="What happens" data-panel="narration">
              <Caption firstRun={firstRun} />
            </section>
            <Ways firstRun={firstRun} />
            <div className={styles.side}>
              <div className={styles.logs}>
                <Rows since={beforeHeal} />
              </div>
              <div className={styles.parts}>
                <PageBar title="Introduction">
                  <button type="button" onClick={() => firstRun.send({ type: 'end' })}>
                    Skip the introduction
                  </button>
                </PageBar>
                <div data-dock />
                <ol>
                  {parts.map((title, i) => (
                    <li key={title} aria-current={i === part ? 'step' : undefined}>
                      {i + 1}. {title}
                    </li>
                  ))}
                </ol>
              </div>
            </div>
          </main>
        </ShownCommands>
      </StepMarks>
    </WorldColours>
  )
}

function Ways({ firstRun: { state, story, send } }: { readonly firstRun: FirstRun }) {
  const openLesson = useOpenLesson()
  const way = (label: string, act: () => void, isMain = false) => (
    <button type="button" className={isMain ? 'btn ink' : 'btn'} onClick={act}>
      {label}
    </button>
  )
  const heal = story.crashed === null ? 'Heal the network' : `Heal, and restart ${story.crashed}`
  return (
    <nav className={styles.tools} aria-label="Steps">
      {state === 'settled' && way(`Cut ${story.leader} off`, () => send({ type: 'split' }), true)}
      {state === 'rivals' && way(heal, () => send({ type: 'heal' }), true)}
      {state === 'healed' && way('Raft in 15 minutes', () => openLesson('in-15-minutes'), true)}
      {state === 'healed' && way('Open the sandbox', () => send({ type: 'end' }))}
    </nav>
  )
}

function Caption({ firstRun }: { readonly firstRun: FirstRun }) {
  const { cluster, clusterStore } = useStores()
  const text = usePolled(() => {
    const { world } = clusterStore.getState()
    return world === null ? '' : captionOf(firstRun, world, cluster.worldNow())
  }, 100)
  // The first caption is read with the focus.
  useSpokenSentence(text, { isRunning: true, skipsFirst: true })
  return (
    <p ref={takeFocus} tabIndex={-1}>
      {text}
    </p>
  )
}

function captionOf({ state, story }: FirstRun, world: World, now: number): string {
  switch (state) {
    case 'draining':
      return drainingText(story.crashed, world, now)
    case 'voting':
      return votingText(world)
    case 'parted':
      return partedText(story)
    case 'rivals':
      return rivalsText(story, world)
    case 'healed':
      return healedText(story, world)
    case 'over':
      return 'The sandbox opens, with a cluster of your own.'
    default:
      return settledText(story, world)
  }
}

/** Focuses the caption, because the button that the visitor pressed is gone. */
function takeFocus(caption: HTMLElement | null): void {
  if (document.activeElement === document.body) caption?.focus({ preventScroll: true })
}
