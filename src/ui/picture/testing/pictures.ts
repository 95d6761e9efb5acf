import { createElement, type ReactNode } from 'react'

import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { openApp, type OpenedApp } from '../../app/testing/open-app'
import { PictureContext, usualSpec, type PictureSpec } from '../../parts/picture-context'
import { RunScene } from '../../playground/scene/RunScene'
import { ClientLines } from '../commands/ClientLines'
import { ShownCommands } from '../commands/ShownCommands'
import { Rows } from '../../playground/screen/Rows'
import { SandboxFaults } from '../../playground/stage/SandboxFaults'
import { Stage } from '../../playground/stage/Stage'
import { StepMarks } from '../../playground/scene/StepMarks'

type Part = PictureSpec['parts'] extends ReadonlySet<infer Name> ? Name : never

interface LessonPicture extends Partial<Omit<PictureSpec, 'parts'>> {
  readonly show?: readonly Part[]
  readonly hide?: readonly Part[]
}

/** Runs a scenario, and draws only this part of the picture. */
export function openPicture(scenario: string, only: ReactNode): Promise<OpenedApp> {
  // The scenario's run needs another id than the run that it replaces.
  return openApp('#/sandbox', { scenario, only: inScene(only), header: emptyHeader })
}

/** Gives the children the scene of the test's run, as a page does. */
export function inScene(child: ReactNode): ReactNode {
  return createElement(RunScene, null, child)
}

/** Gives the children the scene, the current step and its commands, as the sandbox's screen does. */
export function inSandbox(...children: readonly ReactNode[]): ReactNode {
  return inScene(createElement(StepMarks, null, createElement(ShownCommands, null, ...children)))
}

export const ringAndRows = inSandbox(
  createElement(SandboxFaults),
  createElement(Stage),
  createElement(ClientLines, { lines: 3 }),
  createElement(Rows),
)

/** The picture of a lesson's step that shows and hides these parts. */
export function lessonSpec({ show = [], hide = [], ...rest }: LessonPicture): PictureSpec {
  const parts = new Set([...usualSpec.parts, ...show].filter((part) => !hide.includes(part)))
  return { ...usualSpec, ...rest, parts }
}

/** Draws the children as such a step does. */
export function inLesson(picture: LessonPicture, ...children: readonly ReactNode[]): ReactNode {
  return createElement(PictureContext, { value: lessonSpec(picture) }, ...children)
}

/** S1 leads term 1, and every server knows that x=1 is committed. */
export const threeInStep = `cluster S1 S2 S3
node S1 role=leader term=1 vote=S1 log=1:x~1 commit=1
node S2 term=1 vote=S1 log=1:x~1 commit=1
node S3 term=1 vote=S1 log=1:x~1 commit=1
ready
`

/** A's write of x=2 is answered. Then B reads x=1 from S3, which was cut off. */
export const staleRead = `${threeInStep}part S1,S2|S3
put A x=2 @S1
settle
get B x @S3 mode=local
`
