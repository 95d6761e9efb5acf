import type { RaftMessage, Role, ServerId } from '../../core/raft/index'
import { roleName } from '../../core/explain/phrase'

/**
 * A condition at which time pauses. Null means any. To add a kind, add it here, then follow the
 * compiler.
 */
export type Breakpoint =
  /** A server takes this role, and had another one before. */
  | {
      readonly type: 'role'
      readonly server: ServerId | null
      readonly role: Role['type']
    }
  /** The highest term exceeds this for the first time. */
  | { readonly type: 'term'; readonly above: number }
  /** A message of this type is sent. */
  | {
      readonly type: 'message'
      readonly message: RaftMessage['type'] | null
      readonly from: ServerId | null
      readonly to: ServerId | null
    }
  /** An entry of a server's log is replaced by another. */
  | { readonly type: 'overwritten'; readonly server: ServerId | null }
  /** A commit index reaches this value. */
  | { readonly type: 'commit'; readonly server: ServerId | null; readonly index: number }
  /** The recorder finds an invariant broken. */
  | { readonly type: 'violation' }
  /** A predicate over the state becomes true: see `predicate.ts`. */
  | { readonly type: 'predicate'; readonly text: string }

export type BreakpointType = Breakpoint['type']
export type BreakpointOf<Type extends BreakpointType> = Extract<Breakpoint, { readonly type: Type }>

/** The names of all fields of breakpoints. */
export type FieldName = {
  readonly [Type in BreakpointType]: Exclude<keyof BreakpointOf<Type>, 'type'>
}[BreakpointType]

/** A breakpoint in the user's list, where it can be switched off. */
export interface SetBreakpoint {
  readonly id: number
  readonly breakpoint: Breakpoint
  readonly isOn: boolean
}

/**
 * A field of a breakpoint. The form, links and files handle these kinds, so they don't need to know
 * the breakpoints.
 */
export type Field =
  | { readonly kind: 'server' | 'role' | 'message' | 'text'; readonly label: string }
  /** `least`: the smallest number that the form accepts. */
  | { readonly kind: 'number'; readonly label: string; readonly least: number }

type KindOf<Value> = [Value] extends [number]
  ? 'number'
  : [Value] extends [ServerId | null]
    ? 'server'
    : [Value] extends [Role['type']]
      ? 'role'
      : [Value] extends [RaftMessage['type'] | null]
        ? 'message'
        : 'text'

/** The definition of a kind of breakpoint. Its check is in `hits.ts`. */
interface Definition<Meant extends Breakpoint> {
  /** The name of the kind in the form for new breakpoints; null if the form does not offer it. */
  readonly title: string | null
  /** In the order used by links. */
  readonly fields: {
    readonly [Name in Exclude<keyof Meant, 'type'>]: Field & {
      readonly kind: KindOf<Meant[Name]>
    }
  }
  /** The breakpoint as the list shows it. */
  sentence(breakpoint: Meant): string
}

const anyServer = { kind: 'server', label: 'Server' } as const

/** All kinds, in the order of the form. */
const definitions: { readonly [Type in BreakpointType]: Definition<BreakpointOf<Type>> } = {
  role: {
    title: 'a server becomes …',
    fields: { server: anyServer, role: { kind: 'role', label: 'Role' } },
    sentence: ({ server, role }) => `${server ?? 'a server'} becomes ${roleName(role)}`,
  },
  term: {
    title: 'a term exceeds …',
    fields: { above: { kind: 'number', label: 'Term', least: 0 } },
    sentence: ({ above }) => `a term exceeds ${above}`,
  },
  message: {
    title: 'a message is sent',
    fields: {
      message: { kind: 'message', label: 'Message' },
      from: { kind: 'server', label: 'From' },
      to: { kind: 'server', label: 'To' },
    },
    sentence({ message, from, to }) {
      const what = message ?? 'a message'
      if (from === null && to === null) return `${what} is sent`
      return `${what} goes${from === null ? '' : ` from ${from}`}${to === null ? '' : ` to ${to}`}`
    },
  },
  overwritten: {
    title: 'an entry is replaced',
    fields: { server: anyServer },
    sentence: ({ server }) => `an entry is replaced${server === null ? '' : ` at ${server}`}`,
  },
  commit: {
    title: 'a commit index reaches …',
    fields: { server: anyServer, index: { kind: 'number', label: 'Index', least: 1 } },
    sentence: ({ server, index }) =>
      `${server === null ? 'a' : `${server}’s`} commit index reaches ${index}`,
  },
  violation: { title: null, fields: {}, sentence: () => 'a safety rule is broken' },
  predicate: {
    title: 'a condition becomes true',
    fields: { text: { kind: 'text', label: 'Condition' } },
    sentence: ({ text }) => text,
  },
}

export const breakpointTypes = Object.keys(definitions) as readonly BreakpointType[]

/** The fields of a kind by name, in the order used by links. */
export function fieldsOf(type: BreakpointType): readonly (readonly [FieldName, Field])[] {
  return Object.entries(definitions[type].fields) as [FieldName, Field][]
}

export function titleOf(type: BreakpointType): string | null {
  return definitions[type].title
}

/** A breakpoint as the list shows it: `S2 becomes leader`. */
export function breakpointText(breakpoint: Breakpoint): string {
  const definition: Definition<Breakpoint> = definitions[breakpoint.type]
  return definition.sentence(breakpoint)
}
