import type { Request } from './core/world/request'

/*
 * Which page is shown, and its address. This is the only file that reads or writes the form of an address. It imports
 * no code, because the first script uses it too.
 */

/** A page, and whether it is a slide for a lecture hall (`?present`). */
export type Route = Page & { readonly isPresenting: boolean }

export type Page =
  /** `tour` explains what follows the visitor's first crash. It has the address of `intro`. */
  | { readonly page: 'intro' | 'tour' | 'sandbox' | 'lessons' | 'wholeCourse' }
  /** `link` stays in the address while its run is shown. */
  | { readonly page: 'debug'; readonly tab: DebugTab; readonly link: string | null }
  | LessonPage
  | ExamRoute
  /** Without a name, the editor shows its last text. */
  | { readonly page: 'edit'; readonly name: string | null; readonly step: StepLabel | null }
  /** `line` is the id of the line to go to. */
  | { readonly page: 'figure2'; readonly line: string | null }
  /** The moves that solve a puzzle. */
  | { readonly page: 'solution'; readonly fragment: string }
  | TracePage
  | WorkshopPage
  | LinkPage

/** The debugger tab in the left panel. */
export type DebugTab = (typeof debugTabs)[number]
const debugTabs = ['next', 'branches', 'scenario'] as const

/** Where the learner is in a lesson, and what they have done in it. */
export interface LessonPosition {
  /** Counted from 1, or `ending`. */
  readonly step: number
  /** The steps whose question was answered correctly. */
  readonly solved: readonly number[]
  /** The requests that repeat the learner's moves in a puzzle. */
  readonly moves: readonly Request[]
}

/** How an address names a step: by its name, by the number that it was published under, or as `ending`. */
export type StepLabel = string | number

/** A position by the labels of its steps, which outlast a change of their order. Only `step` is in the address. */
export interface LessonPage {
  readonly page: 'lesson'
  /** The lesson's name in addresses, such as `figure-8`, or the link that contains it. */
  readonly name: string
  /** Null is the first step, whichever that is. */
  readonly step: StepLabel | null
  readonly solved: readonly StepLabel[]
  readonly moves: readonly Request[]
}

/** The final test, `#/learn/test-SEED/STEP`. Without a seed it is the learner's own, and without a step its first page. */
export interface ExamRoute {
  readonly page: 'exam'
  readonly seed: number | null
  readonly step: StepLabel | null
}

/** The trace of a foreign Raft. Without `id` and `file`, the page asks for one. */
export interface TracePage {
  readonly page: 'trace'
  /** A trace that the browser has stored, or `sample`. */
  readonly id: string | null
  /** The address of a trace on this site. */
  readonly file: string | null
  readonly mapping: string | null
}

/** The last chapter of Learn, in which the learner writes code. Without a task, its list of tasks. */
export interface WorkshopPage {
  readonly page: 'workshop'
  readonly task: string | null
  /** A draft other than the learner's own code for this task. */
  readonly draft: string | null
  /** The packed code of a shared link, which is being opened. */
  readonly code: string | null
}

/** A link that is being opened. The page of its run then takes its place. */
export interface LinkPage {
  readonly page: 'link'
  readonly kind: 'run' | 'rule' | 'file' | 'scenario' | 'chaos'
  /** The whole fragment. `playground/debug/` reads and writes its fields. */
  readonly link: string
}

/** The step of the closing slide, which follows the last sentence. */
export const ending = Infinity

export const firstPosition: LessonPosition = { step: 1, solved: [], moves: [] }

/** Lessons that have left the course, and the lesson that each one's address and progress lead to. */
export const replacedLessons: ReadonlyMap<string, string> = new Map([
  ['cap', 'minority-leader'],
  ['stale-reads-2014', 'readindex'],
  ['unsaved-vote-2019', 'lost-vote'],
  ['longest-log', 'failover'],
  ['late-heartbeat', 'reordered'],
])

/** The page that the fragment of an address names, or null. */
export function parseRoute(fragment: string): Page | null {
  const link = /^#\/(?:run\?(rule|file)=|(run|scenario|chaos)\?)/u.exec(fragment)
  if (link !== null)
    return { page: 'link', kind: (link[1] ?? link[2]) as LinkPage['kind'], link: fragment }
  const workshop = /^#\/learn\/workshop(?:\/([\w-]+)(?:\/(\w+))?)?\/?(?:\?|$)/u.exec(fragment)
  if (workshop !== null) return workshopPage(workshop[1], workshop[2], fieldOf(fragment, 'code'))
  const figure2 = /^#\/learn\/figure-2(?:\/([\w-]+))?\/?$/u.exec(fragment)
  if (figure2 !== null) return { page: 'figure2', line: figure2[1] ?? null }
  if (/^#\/learn\/all\/?$/u.test(fragment)) return { page: 'wholeCourse' }
  if (/^#\/learn\/solution(\?|$)/u.test(fragment)) return { page: 'solution', fragment }
  const trace = /^#\/trace\b(?:\/(\w+))?/u.exec(fragment)
  if (trace !== null) {
    const [file, mapping] = [fieldOf(fragment, 'file'), fieldOf(fragment, 'mapping')]
    return { page: 'trace', id: trace[1] ?? null, file, mapping }
  }
  const [, area, name = null, label] =
    /^#\/(\w+)(?:\/([\w-]+)(?:\/([\w-]+))?)?\/?$/u.exec(fragment) ?? []
  const step = parseStepLabel(label)
  const tab = debugTabs.find((each) => each === (name ?? 'next'))
  if (area === 'intro' || area === 'sandbox') return { page: area }
  if (area === 'debug' && tab !== undefined) return debugPage(tab)
  if (area === 'edit') return { page: 'edit', name, step }
  if (area === 'learn' || fragment.startsWith('#/learn/')) return lessonPage(name, step)
  return null
}

/** The fragment of a page's address. */
export function formatRoute(route: Page): string {
  switch (route.page) {
    case 'intro':
    case 'tour':
      return '#/intro'
    case 'sandbox':
      return '#/sandbox'
    case 'lessons':
      return '#/learn'
    case 'wholeCourse':
      return '#/learn/all'
    case 'figure2':
      return `#/learn/figure-2${route.line === null ? '' : `/${route.line}`}`
    case 'debug':
      return route.link ?? (route.tab === 'next' ? '#/debug' : `#/debug/${route.tab}`)
    case 'lesson':
    case 'edit': {
      const { page, name, step } = route
      const label = step === ending ? 'end' : step
      if (name === null || (page === 'edit' && isLinked(name))) return '#/edit'
      if (isLinked(name)) return label === null ? name : `${name}&step=${label}`
      return `#/${page === 'edit' ? page : 'learn'}/${name}${label === null ? '' : `/${label}`}`
    }
    case 'trace': {
      const fields = new URLSearchParams()
      if (route.file !== null) fields.set('file', route.file)
      if (route.mapping !== null) fields.set('mapping', route.mapping)
      const query = fields.toString()
      return `#/trace${route.id === null ? '' : `/${route.id}`}${query === '' ? '' : `?${query}`}`
    }
    case 'workshop': {
      const path = ['#/learn/workshop', route.task, route.draft].filter(Boolean).join('/')
      return route.code === null ? path : `${path}?code=${route.code}`
    }
    case 'exam': {
      const { seed, step } = route
      const name = seed === null ? 'test' : `test-${seed}`
      return formatRoute({ ...firstPosition, page: 'lesson', name, step })
    }
    case 'solution':
      return route.fragment
    case 'link':
      return route.link
  }
}

/** The step in an address. Null if it names none. */
export function parseStepLabel(text: string | null | undefined): StepLabel | null {
  const label = text?.toLowerCase() ?? ''
  if (label === 'end') return ending
  if (/^\d{1,9}$/u.test(label)) return Number(label) || null
  return /^\w[\w-]{0,39}$/u.test(label) ? label : null
}

/** Whether a fragment is meant to name a page, rightly or not. Any other one is ignored. */
export function isRouteLike(fragment: string): boolean {
  return fragment.startsWith('#/')
}

/** A field of a fragment's query, or null. */
export function fieldOf(fragment: string, name: string): string | null {
  return new URLSearchParams(fragment.replace(/^[^?]*/u, '')).get(name)
}

export function debugPage(tab: DebugTab = 'next', link: string | null = null): Page {
  return { page: 'debug', tab, link }
}

/** A lesson without answers, or the list of lessons. */
export function lessonPage(name: string | null, step: StepLabel | null = null): Page {
  if (name === null) return { page: 'lessons' }
  const [exam, seed] = /^test(?:-(\d{1,9}))?$/u.exec(name) ?? []
  if (exam !== undefined)
    return { page: 'exam', seed: seed === undefined ? null : Number(seed), step }
  const replacement = replacedLessons.get(name)
  return replacement === undefined
    ? { ...firstPosition, page: 'lesson', name, step }
    : lessonPage(replacement)
}

export function workshopPage(
  task: string | null = null,
  draft: string | null = null,
  code: string | null = null,
): WorkshopPage {
  return { page: 'workshop', task, draft, code }
}

/** The link that shows what breaks without a rule. */
export function ruleLink(rule: string): string {
  return `#/run?rule=${rule}`
}

/** Whether a lesson is not one of the page's own. */
export function isLinked(name: string): boolean {
  return name.startsWith('#')
}

/** What a page is for: lessons, everything that can be done to a cluster, or one event after the other. */
export type Mode = 'learn' | 'sandbox' | 'debug'

export function modeOf({ page }: Page): Mode {
  return modes[page]
}

const modes: Readonly<Record<Page['page'], Mode>> = {
  intro: 'sandbox',
  tour: 'sandbox',
  sandbox: 'sandbox',
  lessons: 'learn',
  lesson: 'learn',
  edit: 'learn',
  figure2: 'learn',
  solution: 'learn',
  wholeCourse: 'learn',
  exam: 'learn',
  workshop: 'learn',
  debug: 'debug',
  trace: 'debug',
  link: 'debug',
}
