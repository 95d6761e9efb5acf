/** An operation with an answer, as far as the list needs to know it. */
interface Span {
  readonly invokedAt: number
  readonly answeredAt: number
}

/**
 * The operations that are not ordered yet, as a linked list of their invocations and responses. An operation
 * is taken out and put back in constant time, in last-in, first-out order.
 */
export interface EventList<T> {
  /**
   * `due` has the first response. `open` were invoked before that, so only they can come next. Null if no
   * operation is left.
   */
  frontier(): { readonly due: T; readonly open: readonly T[] } | null
  lift(item: T): void
  unlift(item: T): void
}

/** The head of a linked list, or one of its members. */
export interface Link<Member> {
  after: Member | null
}

interface HistoryEvent<T> extends Link<HistoryEvent<T>> {
  readonly item: T
  readonly at: number
  /** Null if this event is the response. */
  readonly response: HistoryEvent<T> | null
  before: Link<HistoryEvent<T>>
}

/** At equal positions, invocations come before responses, so that the operations overlap. */
export function createEventList<T extends Span>(items: readonly T[]): EventList<T> {
  const head: Link<HistoryEvent<T>> = { after: null }
  const invocations = new Map<T, HistoryEvent<T>>()
  const responses = items.map((item): HistoryEvent<T> => {
    const response = { item, at: item.answeredAt, response: null, before: head, after: null }
    invocations.set(item, { item, at: item.invokedAt, response, before: head, after: null })
    return response
  })
  let last = head
  for (const event of [...invocations.values(), ...responses].sort((a, b) => a.at - b.at)) {
    last.after = event
    event.before = last
    last = event
  }
  return {
    frontier() {
      const open: T[] = []
      for (let event = head.after; event !== null; event = event.after) {
        if (event.response === null) return { due: event.item, open }
        open.push(event.item)
      }
      return null
    },
    lift(item) {
      const invocation = invocations.get(item)
      if (invocation?.response == null) return
      unlink(invocation)
      unlink(invocation.response)
    },
    unlift(item) {
      const invocation = invocations.get(item)
      if (invocation?.response == null) return
      relink(invocation.response)
      relink(invocation)
    },
  }
}

type Linked<Member> = Link<Member> & { before: Link<Member> }

/** Takes a member out of its list. It keeps its neighbours, so that `relink` can put it back. */
export function unlink<Member extends Linked<Member>>({ before, after }: Member): void {
  before.after = after
  if (after !== null) after.before = before
}

export function relink<Member extends Linked<Member>>(member: Member): void {
  member.before.after = member
  if (member.after !== null) member.after.before = member
}
