import { useEffect, useMemo, useState } from 'react'

import {
  chapterAfter,
  lessonAfter,
  outline,
  readLesson,
  requiredPart,
  shortLesson,
} from '../../../course/lesson/outline'
import { stepLabel, type Lesson } from '../../../deck/lesson'
import { publishedPuzzle } from '../../../course/lesson/published-goals'
import { practiceOf } from '../../../course/practice/practice'
import { parseScenarioLink } from '../../../playground/sharing/scenario-link'
import { saveInEntry, savedInEntry } from '../../../playground/store/address'
import { navigate } from '../../../playground/store/navigate'
import { ending, formatRoute, lessonLink, parseRoute, sections, type Page } from '../../../route'
import { useOpenLesson, useStores } from '../../parts/stores'
import { useIsPresenting } from '../../playground/present/use-full-screen'
import { SlidePage } from '../../playground/present/SlidePage'
import { EndingButtons, EndingText, WaysOn, WhatIfButton, chapterSummary } from './Ending'
import { LessonWhatIf } from './LessonWhatIf'
import { LessonMenu } from './LessonMenu'
import { PuzzleButtons, ResumeButton } from './puzzle/Puzzle'
import { StepButtons } from './StepButtons'
import { useLessonPlayer, type LessonPlayer } from './use-lesson-player'
import { earlyText } from './early-text'
import { usePosition } from './position'
import { usePuzzleOfMoves } from './puzzle/puzzle-attempt'
import { useLessonSlide } from './use-lesson-slide'
import { usePlayerState } from '../../player/use-player'
import { useLessonProgress } from './course-progress'

/** Finds a lesson's text by its name. */
type TextSource = (name: string) => string | undefined

interface LessonPageProps {
  readonly name: string
  readonly textOf?: TextSource
}

/** A lesson or a puzzle on the page's servers. */
export function LessonPage({ name, textOf = textAtHand }: LessonPageProps) {
  const lesson = useLesson(name, textOf)
  if (lesson === null) return <MissingLesson name={name} />
  return <PlayedLesson key={name} name={name} lesson={lesson} textOf={textOf} />
}

function MissingLesson({ name }: { readonly name: string }) {
  const { place } = useStores()
  useEffect(() => place?.noteFailure(), [place])
  const text = <p>There is no lesson “{name}”.</p>
  return (
    <SlidePage title="Lesson not found" view="none" text={text}>
      <a href={sections.Learn}>All lessons</a>
    </SlidePage>
  )
}

function textAtHand(name: string): string | undefined {
  return parseScenarioLink(name)?.text ?? earlyText(name)
}

/** Null if there is no such lesson. */
export function useLesson(name: string, textOf: TextSource): Lesson | null {
  return useMemo(() => {
    const text = textOf(name)
    return text === undefined ? null : readLesson({ name, text })
  }, [name, textOf])
}

function PlayedLesson({
  name,
  lesson,
  textOf,
}: Required<LessonPageProps> & { readonly lesson: Lesson }) {
  const position = usePosition(name, lesson)
  const published = useMemo(() => publishedPuzzle(name, textOf), [name, textOf])
  const player = useLessonPlayer(usePuzzleOfMoves(name, position, lesson, published), position)
  const [isOffering, setOffering] = useState(false)
  if (player === null) return <SlidePage title={lesson.title} view="none" text={null} />
  if (isOffering) return <LessonWhatIf player={player} onLeave={() => setOffering(false)} />
  return <LessonSlidePage name={name} player={player} onWhatIf={() => setOffering(true)} />
}

interface LessonSlidePageProps {
  readonly name: string
  readonly player: LessonPlayer
  readonly onWhatIf: () => void
}

/** The page of the player's step. The build draws it too, without a browser. */
export function LessonSlidePage({ name, player, onWhatIf }: LessonSlidePageProps) {
  const { lesson } = player
  const stores = useStores()
  const openLesson = useOpenLesson()
  const isPresenting = useIsPresenting()
  const { step, index, solved: solvedNow, phase, text, problem } = usePlayerState(player)
  const test = useAskingTest(name)
  const after = lessonAfter(name)
  // Practice has no closing slide.
  const another = practiceOf(name) === null ? undefined : after
  const required = requiredPart(name, lesson)
  // A clicker can't choose, so a lecture goes through the optional steps too.
  const isAtOptional = !isPresenting && required !== lesson && step === required.steps.length
  function next(): void {
    const isInHall = stores.viewStore.getState().route.isPresenting
    const { step: now } = player.state()
    // Keys stop at the closing slide. Only its button leaves the lesson.
    if (now === ending) return
    // A key must not give a puzzle's solution away.
    if (lesson.goal !== null && now === 1 && !isInHall) return
    // In a lecture hall, the first press shows the answer and the next one goes on.
    if (isInHall && player.reveal()) return
    if (!isAtOptional && player.nextOrReveal()) return
    if (another === undefined) player.finish()
    else openLesson(another.name)
  }
  function leave(): void {
    if (test === null) openLesson(after?.name ?? null)
    else navigate(stores.viewStore, test)
  }
  const { content, puzzle, slidePlayer } = useLessonSlide(player, next)
  const isLooking = puzzle !== null && puzzle.shown !== 'attempt'
  const isPuzzleSolved = puzzle?.state === 'solved'
  const solved = useLessonProgress(name, lesson, { step, solved: solvedNow, isPuzzleSolved })
  useEffect(() => saveInEntry({ lessonTitle: lesson.title }), [lesson.title])
  const closing = step === ending && {
    text: (
      <EndingText
        player={player}
        lesson={required}
        solved={solved}
        isBusy={phase !== 'ready'}
        onEnter={next}
      />
    ),
    task: name === shortLesson ? <WaysOn /> : chapterSummary(name),
  }
  return (
    <SlidePage
      {...content}
      {...closing}
      title={lesson.title}
      tools={(inspect) => <LessonMenu name={name} lesson={lesson} onInspect={inspect} />}
      restingSlide={puzzle === null && phase === 'ready' ? index : null}
      onInspected={() => isLooking && player.puzzle.showMoves()}
      keys={{ ...slidePlayer, isWatched: puzzle === null || puzzle.shown === 'solution' }}
    >
      {text === '' && problem === null ? null : step === ending ? (
        <EndingButtons player={player} label={after?.label} onNext={leave} onWhatIf={onWhatIf} />
      ) : puzzle !== null ? (
        <PuzzleButtons puzzle={puzzle} after={after} />
      ) : (
        <LessonButtons {...{ name, player, isAtOptional, onWhatIf }} onNext={next} />
      )}
    </SlidePage>
  )
}

interface LessonButtonsProps extends LessonSlidePageProps {
  /** Whether only optional steps follow this one. */
  readonly isAtOptional: boolean
  readonly onNext: () => void
}

function LessonButtons({ name, player, isAtOptional, onNext, onWhatIf }: LessonButtonsProps) {
  const { step } = usePlayerState(player)
  const isPractice = practiceOf(name) !== null
  const skipLabel = isPractice ? 'Show me' : 'Just show me'
  return (
    <StepButtons
      player={player}
      onNext={onNext}
      skipLabel={useIsPresenting() ? 'Show the answer' : skipLabel}
      playsAnswer={isPractice}
      lastLabel={(isPractice ? lessonAfter(name)?.label : undefined) ?? 'Finish'}
      isLast={isAtOptional}
      link={lessonLink(name, stepLabel(player.lesson, step))}
    >
      {isAtOptional && (
        <button type="button" className="btn" onClick={() => player.next()}>
          Go deeper
        </button>
      )}
      {step > 1 && <NextChapter name={name} />}
      <ResumeButton player={player} />
      {name === shortLesson && <WhatIfButton player={player} onClick={onWhatIf} />}
    </StepButtons>
  )
}

/** The page of the test that has led to this run. The history entry keeps it over a reload. */
function useAskingTest(name: string): Page | null {
  const last = useStores().viewStore.getState().lastPages.exam
  const isAsked = name.startsWith('what-if-')
  useEffect(() => {
    if (isAsked && last !== undefined) saveInEntry({ exam: formatRoute(last) })
  }, [isAsked, last])
  if (!isAsked || typeof history === 'undefined') return null
  const page = last ?? parseRoute(savedInEntry().exam)
  return page?.page === 'exam' ? page : null
}

/** Practice has no end, so this is the way on from it. */
function NextChapter({ name }: { readonly name: string }) {
  const openLesson = useOpenLesson()
  const next = practiceOf(name) === null ? undefined : chapterAfter(name)
  if (next === undefined) return null
  const isBreak = outline.some(
    ({ endsSitting }, i) => endsSitting && outline[i + 1]?.files[0] === next.name,
  )
  return (
    <>
      <button type="button" className="btn" onClick={() => openLesson(next.name)}>
        {next.label}
      </button>
      {isBreak && <span>A good place for a break</span>}
    </>
  )
}
