import { useEffect, useMemo, useState } from 'react'

import { answerTo, examQuestions, type ExamSeed } from '../../../course/lesson/exam'
import type { Answer } from '../../../deck/lesson'
import { addNotice } from '../../../playground/store/cluster-store'
import { navigate, setPresenting } from '../../../playground/store/navigate'
import { ending, type ExamRoute } from '../../../route'
import type { Turn } from '../../actions/clicker'
import { useMoveKeys } from '../../controls/time/use-move-keys'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useIsPresenting } from '../../playground/present/use-full-screen'
import { useProgressMarks } from '../lesson/course-progress'
import { ExamOverview } from './ExamOverview'
import { ExamSlide } from './ExamSlide'
import { openResponses, ownSeed } from './stored-responses'

/** The final test: its first page, a question, or the result. It leaves the page's servers alone. */
export function ExamPage({ route }: { readonly route: ExamRoute }) {
  const seed = useMemo(() => route.seed ?? ownSeed(), [route.seed])
  return <Exam key={seed} seed={seed} step={route.step} />
}

function Exam({ seed, step }: { readonly seed: ExamSeed; readonly step: ExamRoute['step'] }) {
  const { viewStore, clusterStore } = useStores()
  const [questions] = useState(() => examQuestions(seed))
  const [stored] = useState(() => openResponses(seed))
  const [responses, setResponses] = useState(stored.read)
  useEffect(() => stored.subscribe(() => setResponses(stored.read())), [stored])
  function save(change: () => void): void {
    change()
    setResponses(stored.read())
  }
  const given = questions.map((each) => answerTo(each, responses))
  const [deleted, setDeleted] = useState<readonly (Answer | null)[] | null>(null)
  function clear(): void {
    setDeleted(given)
    stored.clear()
  }
  function undoClear(): void {
    for (const [i, each] of questions.entries()) {
      const answer = deleted?.[i] ?? null
      if (answer !== null) stored.respond(each, answer)
    }
    setDeleted(null)
  }
  useProgressMarks(given.includes(null) ? [] : ['test'])
  const asked = typeof step === 'number' ? questions[step - 1] : undefined
  const isUnknown = asked === undefined && step !== null && step !== ending
  useEffect(() => {
    if (isUnknown)
      addNotice(clusterStore, `The test has no question “${step}”: it has ${questions.length}.`)
  }, [clusterStore, isUnknown, step, questions])
  const goTo = (number: number) =>
    navigate(viewStore, {
      page: 'exam',
      seed,
      step: number > questions.length ? ending : number || null,
    })
  useKeys((by) => goTo(Math.max(0, numberOf(step, questions.length) + by)))
  if (asked === undefined || typeof step !== 'number')
    return (
      <ExamOverview
        {...{ seed, questions, given, goTo }}
        onClear={() => save(clear)}
        onUndoClear={deleted === null ? null : () => save(undoClear)}
      />
    )
  return (
    <ExamSlide
      asked={asked}
      number={step}
      count={questions.length}
      given={given[step - 1] ?? null}
      onAnswer={(answer) => save(() => stored.respond(asked, answer))}
      goTo={goTo}
    />
  )
}

/** 0 is the first page, and the result follows the last question. */
function numberOf(step: ExamRoute['step'], questions: number): number {
  return step === ending ? questions + 1 : typeof step === 'number' ? step : 0
}

/** P starts and stops Present, where a clicker turns the questions. */
function useKeys(goBy: (questions: number) => void): void {
  const { viewStore } = useStores()
  const hasKeys = useFrameStore(viewStore, (state) => state.hasKeys)
  const isPresenting = useIsPresenting()
  const present = () => setPresenting(viewStore, !isPresenting)
  const turn = (to: Turn) => goBy(to === 'nextStep' ? 1 : -1)
  useMoveKeys(null, hasKeys, { present }, isPresenting ? { turn, isPresenting } : null)
}
