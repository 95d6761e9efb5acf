import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { scenarioStore } from '../../../playground/store/scenario-store'
import {
  ending,
  formatRoute,
  workshopPage,
  type ExamRoute,
  type Page,
  type PageName,
  type PageNamed,
  type TracePage,
  type WorkshopPage,
} from '../../../route'
import { boardLink } from '../../../runtime/board/board-link'
import { acceptedBoard } from '../../../runtime/board/check-board'
import { codeOfPage } from '../pages'

/** What Share offers on a page. */
export type PageOffer =
  /** The run that the page shows, as a link and as files. */
  | { readonly type: 'run' }
  /** The address of a lesson's step, and the step as files. */
  | { readonly type: 'lesson'; readonly fragment: string; readonly sentence: string }
  /** The address of the board in the editor, which has no run yet. */
  | { readonly type: 'board'; readonly fragment: string; readonly sentence: string }
  /** Only a link. The sentence says what it opens. */
  | { readonly type: 'link'; readonly fragment: string; readonly sentence: string }
  /** The sentence says why not, and what to do instead. */
  | { readonly type: 'nothing'; readonly sentence: string }

type Offering<Name extends PageName> = (page: PageNamed<Name>) => PageOffer | Promise<PageOffer>

/**
 * What each page can share. The stores of a page without a run of its own are those of the sandbox, which the page
 * doesn't show. So there is no default, and a new page has to be listed here.
 */
const offers: { readonly [Name in PageName]: Offering<Name> } = {
  sandbox: () => ({ type: 'run' }),
  debug: () => ({ type: 'run' }),
  lesson: (page) => ({
    type: 'lesson',
    fragment: formatRoute(page),
    sentence: 'The link opens this step of the lesson, without your answers and moves.',
  }),
  intro: (page) => linkTo(page, 'the first page'),
  lessons: (page) => linkTo(page, 'the list of lessons, without your progress'),
  demos: (page) => linkTo(page, 'the list of demos'),
  wholeCourse: (page) => linkTo(page, 'the whole course on one page'),
  figure2: (page) => linkTo(page, 'Figure 2'),
  figure2Run: (page) => linkTo(page, 'this story of Figure 2'),
  solution: (page) => linkTo(page, 'this solution'),
  exam: offerOfExam,
  edit: offerOfEditor,
  lab: (page) => linkTo(page, 'the lab'),
  workshop: offerOfWorkshop,
  trace: offerOfCheck,
  link: () => ({ type: 'nothing', sentence: 'No run is open, so there is nothing to share.' }),
}

export function offerOfPage<Name extends PageName>(
  page: PageNamed<Name> & { readonly page: Name },
): ReturnType<Offering<Name>> {
  const offering: Offering<Name> = offers[page.page]
  return offering(page)
}

/** While the editor is open, the screen shows its board and not the run behind it. */
export function offerOfDraft(boardText: string): PageOffer {
  const read = acceptedBoard(boardText)
  if (read.type === 'bad')
    return { type: 'nothing', sentence: `These logs can’t be shared yet. ${read.sentence}` }
  return {
    type: 'board',
    fragment: boardLink(read.board),
    sentence:
      'The link opens these logs, with their terms and without their commands. For a picture, a lesson or a test, first choose Run from here.',
  }
}

function linkTo(page: Page, what: string): PageOffer {
  return { type: 'link', fragment: formatRoute(page), sentence: `The link opens ${what}.` }
}

function offerOfExam(page: ExamRoute): PageOffer {
  if (page.seed === null) return linkTo(page, 'the final test, with other questions than yours')
  // The last step is the learner's result.
  const step = page.step === ending ? null : page.step
  return linkTo({ ...page, step }, 'this test, without your answers')
}

function offerOfEditor(): PageOffer {
  return {
    type: 'link',
    fragment: scenarioLink(scenarioStore.getState().text),
    sentence: 'The link contains the text in the editor, and plays it from its beginning.',
  }
}

async function offerOfWorkshop(page: WorkshopPage): Promise<PageOffer> {
  const code = await codeOfPage(page)
  if (code === null) return linkTo(workshopPage(), 'the list of tasks, without your code')
  return {
    type: 'link',
    fragment: formatRoute(workshopPage(page.task, null, code)),
    sentence: 'The link contains the code in the editor. The reader runs it to get a result.',
  }
}

/** The ids of the files that come with the site. */
const samples: readonly (string | null)[] = ['sample', 'history']

function offerOfCheck(page: TracePage): PageOffer {
  if (page.file !== null) return linkTo(page, 'this file in Check')
  if (page.id === null) return linkTo(page, 'Check, without a file')
  if (samples.includes(page.id)) return linkTo(page, 'this sample in Check')
  return {
    type: 'nothing',
    sentence:
      'What you checked is only in your browser, so no link can open it. Send the file or the text that you pasted. The reader drops or pastes it under Check, in the lab.',
  }
}
