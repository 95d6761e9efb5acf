import { serversOf, type Lesson } from '../../../deck/lesson'
import { usualSpec, type PictureSpec } from '../../parts/picture-context'

/** The picture of a lesson's step, counted from 0. By default, its question is open. */
export function specOf(lesson: Lesson, index: number, isAsking = true): PictureSpec {
  const step = lesson.steps[index]
  if (step === undefined) return usualSpec
  const servers = serversOf(lesson.scenario)
  const opensWithChange = lesson.opening.some(({ statement }) => statement?.type === 'conf')
  const has = (type: 'write' | 'recording') =>
    lesson.scenario.lines.some(({ statement }) => statement?.type === type)
  return {
    kind: has('recording') ? 'recordedLesson' : 'writtenLesson',
    parts: step.parts,
    look: step.look,
    linkLabels: step.linkLabels,
    isAsking: isAsking && step.question !== null,
    hasQuestion: step.question !== null && lesson.goal === null,
    isPuzzle: lesson.goal !== null && index === 0,
    supposition: step.supposition,
    before: null,
    clientLines: has('recording') ? undefined : Math.min(2, clientsOf(lesson).size),
    hasWrites: has('write') || has('recording'),
    votersRoom: opensWithChange ? servers.map(({ id }) => id).join(' ').length : 0,
  }
}

function clientsOf({ scenario }: Lesson): ReadonlySet<string> {
  return new Set(
    scenario.lines.flatMap(({ statement }) =>
      statement?.type === 'write' || statement?.type === 'read' ? statement.name : [],
    ),
  )
}
