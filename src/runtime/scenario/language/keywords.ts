import type { Statement } from './syntax'

/** What the parser, the runner and the editor need to know about a kind of line. */
interface Traits {
  /**
   * Where the line may stand. `initial` is between `cluster` and the first line that lets something happen. A
   * `running` line ends that part.
   */
  readonly place: 'anywhere' | 'afterCluster' | 'initial' | 'running'
  /**
   * A declaration holds for the scenario as a whole, and needs no servers. Words belong to a moment of the run, but
   * change nothing. An action does or checks something, and *Step* stops before it.
   */
  readonly role: 'declaration' | 'words' | 'action'
  /** Whether it has text in quotation marks, which may contain spaces and `#`. */
  readonly hasText: boolean
  /** Whether it can be part of what a scenario sets up before anything happens. */
  readonly isSetup: boolean
  /** Whether it describes the step of the last `say` line. Other lines lead to the next step. */
  readonly describesStep: boolean
}

const action = {
  place: 'running',
  role: 'action',
  hasText: false,
  isSetup: false,
  describesStep: false,
} as const
const initial = { ...action, place: 'initial', role: 'declaration', isSetup: true } as const
const setting = { ...initial, place: 'afterCluster' } as const
const head = { ...initial, place: 'anywhere' } as const
const ofStep = { ...action, role: 'words', describesStep: true } as const

const traits = {
  cluster: initial,
  spare: initial,
  seed: initial,
  node: initial,
  ready: { ...initial, role: 'action' },
  opt: setting,
  setconf: { ...action, place: 'afterCluster' },

  timeout: action,
  hb: action,
  checkquorum: action,
  wait: action,
  run: action,
  clock: action,
  deliver: action,
  drop: action,
  hold: action,
  dup: action,
  release: action,
  settle: action,
  part: action,
  cut: action,
  heal: action,
  read: action,
  write: action,
  register: action,
  crash: action,
  restart: action,
  freeze: action,
  thaw: action,
  disk: action,
  complete: action,
  snapshot: action,
  transfer: action,
  abort: action,
  add: action,
  promote: action,
  demote: action,
  remove: action,
  conf: action,
  joint: action,
  mark: action,
  fork: action,
  expect: action,

  recording: setting,
  event: action,

  title: { ...head, hasText: true },
  about: { ...head, hasText: true },
  source: { ...head, hasText: true },
  level: head,
  minutes: head,
  pace: head,
  show: { ...head, describesStep: true },
  hide: { ...head, describesStep: true },
  section: { ...ofStep, hasText: true, describesStep: false },
  say: { ...ofStep, hasText: true },
  step: ofStep,
  code: { ...ofStep, hasText: true },
  look: ofStep,
  label: { ...ofStep, isSetup: true },
  suppose: ofStep,
  skip: { ...ofStep, hasText: true, describesStep: false },
  ask: { ...ofStep, hasText: true },
  pick: { ...ofStep, hasText: true },
  order: { ...ofStep, hasText: true },
  right: { ...ofStep, hasText: true },
  wrong: { ...ofStep, hasText: true },

  goal: { ...setting, hasText: true },
  lost: { ...setting, hasText: true },
  hint: { ...setting, hasText: true },
  par: head,
  moves: head,
} as const satisfies Record<Statement['type'], Traits>

const byKeyword: ReadonlyMap<string, Traits> = new Map(Object.entries(traits))

/** The traits of a keyword, or of a statement's type. The table has `get`, `put` and the like as `read` and `write`. */
export function traitsOf(keyword: string): Traits {
  return byKeyword.get(keyword) ?? traits.write
}

type ActionType = {
  [T in Statement['type']]: (typeof traits)[T]['role'] extends 'action' ? T : never
}[Statement['type']]

/** A line that does or checks something. */
export type ActionStatement = Extract<Statement, { readonly type: ActionType }>

export function isAction(statement: Statement | null): statement is ActionStatement {
  return statement !== null && traitsOf(statement.type).role === 'action'
}

/** The keywords of lines with text in quotation marks. */
export const textKeywords: readonly string[] = [...byKeyword].flatMap(([keyword, { hasText }]) =>
  hasText ? [keyword] : [],
)
