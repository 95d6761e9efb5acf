import { useEffect, useMemo, useState } from 'react'

import { answerTo, examQuestions, type ExamSeed } from '../../../course/lesson/exam'
import { addNotice } from '../../../playground/store/cluster-store'
import { navigate } from '../../../playground/store/navigate'
import { ending, type ExamRoute } from '../../../route'
import { useStores } from '../../parts/stores'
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
  if (asked === undefined || typeof step !== 'number')
    return (
      <ExamOverview
        {...{ seed, questions, given, goTo }}
        onClear={() => save(() => stored.clear())}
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
