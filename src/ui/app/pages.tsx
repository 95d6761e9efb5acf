import { createElement, type ReactNode } from 'react'

import { RequestError } from '../../core/lib/request-error'
import { isLinked, isTalk, type Page, type PageName, type PageNamed } from '../../route'
import { earlyText } from '../course/lesson/early-text'
import { lazy, whyNotLoaded } from '../parts/Region'
import { LazyFlow } from '../playground/stage/lazy-flow'
import { Editable } from '../playground/board/Editable'
import { FirstRunPage } from './first-run/FirstRunPage'
import { createFileOpener } from './sharing/open-any-file'

// A new visitor needs none of these before the first click.
const Screen = lazy(async () => (await import('../playground/screen/Screen')).Screen)
const TalkPage = lazy(async () => (await import('../playground/talk/TalkPage')).TalkPage)
const LearnPage = lazy(async () => (await import('../course/pages/LearnPage')).LearnPage)
const LessonPage = lazy(async () => (await import('../course/lesson/LessonPage')).LessonPage)
const CourseLessonPage = lazy(
  async () => (await import('../course/lesson/CourseLessonPage')).CourseLessonPage,
)
const PracticePage = lazy(async () => (await import('../course/lesson/PracticePage')).PracticePage)
const Figure2Page = lazy(async () => (await import('../course/pages/Figure2Page')).Figure2Page)
const Figure2Run = lazy(async () => (await import('../course/pages/Figure2Run')).Figure2Run)
const ExamPage = lazy(async () => (await import('../course/exam/ExamPage')).ExamPage)
const WholeCourse = lazy(async () => (await import('../course/pages/WholeCourse')).WholeCourse)
const SolutionPage = lazy(async () => (await import('../course/pages/SolutionPage')).SolutionPage)
const LessonEditor = lazy(async () => (await import('../course/editor/LessonEditor')).LessonEditor)
const LabPage = lazy(async () => (await import('../../lab/ui/LabPage')).LabPage)
const CheckPage = lazy(async () => (await import('../../lab/ui/judge/CheckPage')).CheckPage)
const WorkshopPage = lazy(
  async () => (await import('../../lab/ui/workshop/WorkshopPage')).WorkshopPage,
)
const DemosPage = lazy(async () => (await import('./demos/DemosPage')).DemosPage)
const LinkPage = lazy(async () => (await import('./sharing/LinkPage')).LinkPage)

// No other file of the site may import the lab. So the two things that other pages need of it are handed over here.
export const openAnyFile = createFileOpener({
  openCode: async (file, view) =>
    (await import('../../lab/ui/workshop/tasks').catch(refuseFile)).openCodeFile(file, view),
  openInCheck: async (file, view) =>
    (await import('../../lab/ui/judge/trace-source').catch(refuseFile)).openInCheck(file, view),
})

/** The lab is loaded only when it is first needed, and by then its files may be out of reach. */
function refuseFile(): never {
  throw new RequestError(
    `Nothing was opened, because the lab could not be loaded. ${whyNotLoaded()} A reload keeps your data.`,
  )
}

/** The code in the workshop's editor, as the `code` field of a link. Null if the page shows no editor. */
export async function codeOfPage({ task, draft }: PageNamed<'workshop'>): Promise<string | null> {
  return (await import('../../lab/ui/workshop/shown-code')).packShownCode(task, draft)
}

interface LazyPart {
  preload(): Promise<void>
}

/** How a page is drawn, and what is drawn around it. */
export interface PageView<Name extends PageName> {
  /** Whether the header shows the verdict on the user's cluster, which doesn't belong above pictures of other servers. */
  readonly hasCluster?: true
  /** Whether `?present` takes the header away. Check and the workshop cover theirs instead. */
  readonly canPresent?: true
  /** The code that `draw` needs. Null if it comes with the app. */
  readonly part: LazyPart | null
  /** The code of the pages that the user will probably open next. */
  readonly next?: readonly LazyPart[]
  /** Whether the page is about the user's own cluster. If another tab runs it, any other page opens with a new one. */
  readonly needsOwnCluster?: true
  /** Whether the page has no room for notices. */
  readonly hidesNotices?: true
  /** Pages with the same key keep their state when the user moves between them. It is the page's name by default. */
  readonly key?: string
  readonly draw: (route: PageNamed<Name>) => ReactNode
}

/** Someone who comes to use the sandbox can drag its servers from the first frame on. */
const screenWithFlow: LazyPart = {
  async preload() {
    await Promise.all([Screen.preload(), LazyFlow.preload()])
  },
}

const panels: PageView<'sandbox' | 'debug'> = {
  hasCluster: true,
  canPresent: true,
  part: screenWithFlow,
  needsOwnCluster: true,
  key: 'panels',
  draw: (route) => <Editable>{isTalk(route) ? <TalkPage /> : <Screen />}</Editable>,
}

/** The view of every page. `route.ts` has its address. */
const views: { readonly [Name in PageName]: PageView<Name> } = {
  intro: {
    part: null,
    next: [CourseLessonPage, screenWithFlow],
    draw: () => <FirstRunPage />,
  },
  sandbox: panels,
  debug: panels,
  lessons: {
    part: LearnPage,
    next: [CourseLessonPage, PracticePage],
    draw: () => <LearnPage />,
  },
  lesson: {
    canPresent: true,
    part: LessonPage,
    // Lessons and practice questions lead to each other, and either may be opened first.
    next: [CourseLessonPage, PracticePage, TalkPage],
    draw: ({ name }) => createElement(lessonPart(name), { name }),
  },
  edit: {
    part: LessonEditor,
    draw: ({ name, step }) => <LessonEditor name={name} step={step} />,
  },
  exam: {
    canPresent: true,
    part: ExamPage,
    draw: (route) => <ExamPage route={route} />,
  },
  figure2: {
    part: Figure2Page,
    draw: ({ line }) => <Figure2Page line={line} />,
  },
  figure2Run: {
    canPresent: true,
    part: Figure2Run,
    draw: ({ line }) => <Figure2Run key={line} line={line} />,
  },
  demos: { part: DemosPage, next: [LinkPage, TalkPage], draw: () => <DemosPage /> },
  wholeCourse: { part: WholeCourse, draw: () => <WholeCourse /> },
  solution: {
    part: SolutionPage,
    draw: ({ fragment }) => <SolutionPage key={fragment} link={fragment} />,
  },
  lab: { part: LabPage, draw: () => <LabPage /> },
  workshop: {
    part: WorkshopPage,
    draw: (route) => <WorkshopPage route={route} />,
  },
  trace: {
    part: CheckPage,
    draw: (route) => <CheckPage route={route} openElsewhere={openAnyFile} />,
  },
  link: {
    part: LinkPage,
    next: [Screen],
    hidesNotices: true,
    draw: (route) => <LinkPage key={route.link} link={route} />,
  },
}

export function viewOf<Name extends PageName>(page: Name): PageView<Name> {
  return views[page]
}

/** The code that a page needs before it can be drawn. */
export function partOf(page: Page): LazyPart | null {
  if (isTalk(page)) return TalkPage
  return page.page === 'lesson' ? lessonPart(page.name) : viewOf(page.page).part
}

/** The smallest part that has the lesson's text. */
function lessonPart(name: string): typeof PracticePage {
  if (/^(practice|what-if)-/u.test(name)) return PracticePage
  return isLinked(name) || earlyText(name) !== undefined ? LessonPage : CourseLessonPage
}
