import { Fragment, memo, useLayoutEffect, useMemo, useRef, useState, type ReactNode } from 'react'

import { grouped } from '../../../core/explain/words'
import { lineOf } from '../../../playground/debug/branches/branch-relations'
import type { DebugState } from '../../../playground/debug/debugger'
import { shownBranch } from '../../../playground/store/debug-store'
import { lookAtEvent } from '../../../playground/store/selection-store'
import { storyOf } from '../../../playground/story/story'
import type { StoryStep, TermVotes } from '../../../playground/story/story-step'
import { useIsDetailed, useStory, useStoryInGrain } from '../../actions/playback/use-story'
import { rove } from '../../parts/roving'
import { useStores } from '../../parts/stores'
import { TableHead } from '../../parts/TableHead'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { AllEvents } from './AllEvents'
import { rowOf, rowsInDetail } from './story-rows'
import styles from './Story.module.css'
import { reveal, useFollow } from './use-follow'

/** The steps of the shown branch, oldest first, or on request its single events. It fills its box and scrolls in it. */
export function StoryList() {
  const [isAll, setAll] = useState(false)
  const wasPressed = useRef(false)
  // The button is drawn anew in the other list, and keeps the focus.
  const keepFocus = (button: HTMLButtonElement | null) => {
    if (button === null || !wasPressed.current) return
    wasPressed.current = false
    button.focus({ preventScroll: true })
  }
  const press = () => {
    wasPressed.current = true
    setAll(!isAll)
  }
  const toggle = (
    <button ref={keepFocus} type="button" className={styles.more} onClick={press}>
      {isAll ? 'Back to the story' : 'Show every event'}
    </button>
  )
  return (
    <div className={styles.story}>
      {isAll ? (
        <>
          <AllEvents />
          {toggle}
        </>
      ) : (
        <Steps end={toggle} />
      )}
    </div>
  )
}

function Steps({ end }: { readonly end: ReactNode }) {
  const { steps } = useStory()
  const isDetailed = useIsDetailed()
  const rows = useMemo(
    () => (isDetailed ? rowsInDetail(steps) : steps.map(rowOf)),
    [isDetailed, steps],
  )
  const moments = rows.map(({ step, parts }) => ((step.isUnderWay && parts.at(-1)) || step).event)
  const shown = useStoryInGrain()
  const told = shown.steps[shown.current]
  const current = rows.findIndex(({ parts }) => parts.some(({ key }) => key === told?.key))
  const isLive = useFrameStore(useStores().debugStore, ({ moment }) => moment === null)
  const preface = useFrameStore(useStores().debugStore, prefaceOf)
  const { paneProps } = useFollow(isLive, isLive ? steps : told?.key)
  return (
    <div className={styles.pane} {...paneProps}>
      {steps.length === 0 ? (
        <p className={styles.empty}>
          {preface ?? 'Nothing has happened yet.'} Send a command, or crash a server.
        </p>
      ) : (
        <ol aria-label="Story" onKeyDown={(pressed) => rove(pressed, pressed.currentTarget)}>
          {preface !== null && <li className={styles.empty}>{preface}</li>}
          {rows.map(({ step, parts, owner }, i) => (
            <Fragment key={step.key}>
              <TestSteps from={moments[i - 1] ?? 0} before={moments[i] ?? 0} />
              {owner && owner !== rows[i - 1]?.owner && (
                <li className={styles.owner}>Part of: {owner.title}</li>
              )}
              <Row
                step={step}
                isSubstep={owner !== undefined}
                place={i === current ? 'current' : i < current ? 'earlier' : 'later'}
                event={moments[i] ?? 0}
                isTabStop={i === Math.max(0, current)}
              >
                {i === current && <Substeps substeps={parts} shown={told?.event ?? 0} />}
              </Row>
            </Fragment>
          ))}
          <TestSteps from={moments.at(-1) ?? 0} before={Infinity} />
        </ol>
      )}
      {end}
    </div>
  )
}

/** What the story says before its first step, or null. A link or a scenario begins where its author wanted it to. */
function prefaceOf(state: DebugState): string | null {
  const { earliest, timeline } = shownBranch(state)
  const first = lineOf(state.branches, state.shown).at(-1)?.branch
  const { origin, beginning, preface } = state.branches.find(({ id }) => id === first) ?? {}
  const edited = beginning?.type === 'board' ? 'This run began with edited logs.' : null
  const isOwn = origin === 'stored' || origin === 'disks' || storyOf(timeline).length === 0
  return earliest > 0 && isOwn
    ? `The story before event ${grouped(earliest)} is no longer stored.`
    : (preface ?? edited)
}

/** In the run of a test: the lines of the test that began between two steps. */
function TestSteps({ from, before }: { readonly from: number; readonly before: number }) {
  const all = useFrameStore(useStores().debugStore, (state) => shownBranch(state).testSteps)
  return all
    ?.filter(({ event }) => event >= from && event < before)
    .map(({ text }, i) => (
      // oxlint-disable-next-line no-array-index-key -- A test may repeat a line, and the list never changes.
      <li key={i} className={styles.testStep} translate="no">
        {text}
      </li>
    ))
}

interface RowProps {
  readonly step: StoryStep
  readonly place: 'earlier' | 'current' | 'later'
  /** Where a press on it goes. */
  readonly event: number
  readonly isTabStop: boolean
  readonly isSubstep: boolean
  readonly children: ReactNode
}

const Row = memo(function Row({ step, place, event, isTabStop, isSubstep, children }: RowProps) {
  const { viewStore } = useStores()
  const { goTo } = useRequest('notice')
  const { kind, title, sentence, votes, whyEvent = step.event } = step
  const [isOpen, setOpen] = useState(false)
  const row = useRef<HTMLLIElement>(null)
  useLayoutEffect(() => {
    const pane = row.current?.closest(`.${styles.pane}`)
    if (!isOpen || pane == null) return undefined
    // The pane grows for the votes, and would then go back to its current row.
    const observer = new ResizeObserver(() => reveal(pane, row.current))
    observer.observe(pane)
    return () => observer.disconnect()
  }, [isOpen])
  return (
    <li
      ref={row}
      className={isSubstep ? styles.substep : undefined}
      aria-current={place === 'current' ? 'step' : undefined}
      data-later={place === 'later'}
      data-kind={kind}
      data-mistake={step.isMistake}
    >
      <button
        type="button"
        className={styles.title}
        title={sentence}
        tabIndex={isTabStop ? 0 : -1}
        onClick={() => goTo(event)}
      >
        {title}
      </button>
      {place === 'current' && (
        <button
          type="button"
          className={styles.link}
          onClick={() => lookAtEvent(viewStore, whyEvent)}
        >
          Why
        </button>
      )}
      {votes !== undefined && (
        <button
          type="button"
          className={styles.link}
          tabIndex={-1}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          Votes
        </button>
      )}
      {isOpen && votes?.map((each) => <VoteTable key={each.term} votes={each} />)}
      {children}
    </li>
  )
})

interface SubstepsProps {
  readonly substeps: readonly StoryStep[]
  /** The event of the one that is told. */
  readonly shown: number
}

function Substeps({ substeps, shown }: SubstepsProps) {
  const { goTo } = useRequest('notice')
  if (substeps.length < 2) return null
  return (
    <ol className={styles.substeps} aria-label="Substeps">
      {substeps.map(({ key, event, title, sentence }) => (
        <li
          key={key}
          aria-current={event === shown ? 'step' : undefined}
          data-later={event > shown}
        >
          <button
            type="button"
            className={styles.title}
            title={sentence}
            tabIndex={-1}
            onClick={() => goTo(event)}
          >
            {title}
          </button>
        </li>
      ))}
    </ol>
  )
}

const signs = { yes: '✓', no: '✕', missing: '–' }

/** Why each loser of a term lost, and each voter's answer to each candidate. */
function VoteTable({ votes }: { readonly votes: TermVotes }) {
  const { term, candidates, rows, losers } = votes
  return (
    <div className={styles.votes}>
      {losers.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      <table aria-label={`Votes in term ${term}`}>
        <TableHead columns={[`term ${term}`, ...candidates.map((each) => `for ${each}`)]} />
        <tbody>
          {rows.map(({ voter, answers }) => (
            <tr key={voter}>
              <th scope="row">{voter}</th>
              {answers.map(({ type, text }, i) => (
                <td key={candidates[i]} data-answer={type}>
                  <span aria-hidden="true">{signs[type]}</span> {text}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
