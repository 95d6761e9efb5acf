import { messageWords } from '../../../core/explain/messages'
import type { RaftMessage, ServerId } from '../../../core/raft/index'
import type { InFlight } from '../../../core/world/world'

/** Message types as scenarios write them: see `messageWords`. */
export type MessageCode = (typeof messageWords)[RaftMessage['type']]['code']

const codes: ReadonlyMap<string, MessageCode> = new Map(
  Object.entries(messageWords).flatMap(([type, words]) =>
    'code' in words ? [[type, words.code] as const] : [],
  ),
)
export const messageCodes = [...codes.values()]

/** The names that the page prints for messages, and those of the paper. */
export const messageAliases: Readonly<Record<string, MessageCode>> = Object.fromEntries(
  Object.values(messageWords).flatMap((words) => {
    if (!('code' in words)) return []
    const names = [words.name, words.name.replace('reply', 'response'), nameOfCode(words.code)]
    return names.map((name) => [name, words.code])
  }),
)

/** The servers at one end of a link: these, or any. */
export type Servers = readonly ServerId[] | '*'

/** The links from each server of one end to each of the other. */
export interface Link {
  readonly from: Servers
  readonly to: Servers
}

/**
 * Which messages in flight a line refers to: `deliver RV|AE S1>S2,S3`. Without a link, it matches
 * those on all links; with `nth=2`, only the second match.
 */
export interface Pattern {
  readonly types: readonly MessageCode[] | '*'
  readonly link: Link | null
  readonly nth: number | null
}

/** The code of a message type; null for client messages, which scenarios have no patterns for. */
export function codeOf(type: string): MessageCode | null {
  return codes.get(type) ?? null
}

/** What the page calls the messages with a code: `vote`. */
export function nameOfCode(code: MessageCode): string {
  const words = Object.values(messageWords).find((each) => 'code' in each && each.code === code)
  return words === undefined ? code : 'shape' in words ? words.shape : words.name
}

/** Whether a message matches a pattern, without its `nth`. */
export function isMatch(
  { types, link }: Pick<Pattern, 'types' | 'link'>,
  message: Pick<RaftMessage, 'type' | 'from' | 'to'>,
): boolean {
  const hasType = types === '*' || types.some((code) => code === codeOf(message.type))
  return hasType && (link === null || isOnLink(link, message.from, message.to))
}

/** The messages of a queue that a pattern refers to, in their order. */
export function chosenBy(pattern: Pattern, queue: readonly InFlight[]): readonly InFlight[] {
  const matching = queue.filter(({ message }) => isRaft(message) && isMatch(pattern, message))
  return pattern.nth === null ? matching : matching.slice(pattern.nth - 1, pattern.nth)
}

function isRaft(message: InFlight['message']): message is RaftMessage {
  return codeOf(message.type) !== null
}

/** Whether messages from one server to another travel on the link. */
function isOnLink({ from, to }: Link, sender: ServerId, receiver: ServerId): boolean {
  return isAmong(from, sender) && isAmong(to, receiver)
}

/**
 * Every single link between these servers that the links contain, since `cut` and `heal` take one
 * link at a time.
 */
export function linksAmong(
  links: readonly Link[],
  servers: readonly ServerId[],
): readonly { readonly from: ServerId; readonly to: ServerId }[] {
  return servers.flatMap((from) =>
    servers
      .filter((to) => from !== to && links.some((link) => isOnLink(link, from, to)))
      .map((to) => ({ from, to })),
  )
}

function isAmong(servers: Servers, server: ServerId): boolean {
  return servers === '*' || servers.includes(server)
}
