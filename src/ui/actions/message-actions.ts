import { get } from '../../core/lib/persistent-map'
import type { MessageId } from '../../core/server/messages'
import { whyNotDelivered } from '../../core/world/next-events'
import type { World } from '../../core/world/world'
import { plainKey, type Action } from './action'
import { whyNotPaused } from './paused'

export interface MessageSubject {
  readonly world: World
  readonly id: MessageId
  readonly isPaused: boolean
}

/** What the user can do to one message. */
export const messageActions = {
  deliver: {
    label: 'Deliver',
    key: plainKey('Enter', 'deliver the selected message'),
    whyNot: (subject) => {
      const flying = flightOf(subject)
      if (flying === undefined) return gone
      return whyNotPaused(subject) ?? whyNotDelivered(flying, subject.world)
    },
    requests: ({ id }) => [{ type: 'deliver', message: id }],
  },
  drop: {
    label: 'Drop',
    key: plainKey('Delete', 'drop the selected message'),
    whyNot: whyGone,
    requests: ({ id }) => [{ type: 'drop', message: id }],
  },
  holdOrRelease: {
    label: (subject) => (isHeld(subject) ? 'Release' : 'Hold'),
    whyNot: (subject) => whyGone(subject) ?? whyNotPaused(subject),
    requests: (subject) => [{ type: isHeld(subject) ? 'release' : 'hold', message: subject.id }],
  },
  duplicate: {
    label: 'Duplicate',
    whyNot: (subject) => whyGone(subject) ?? whyNotPaused(subject),
    requests: ({ id }) => [{ type: 'duplicate', message: id }],
  },
} satisfies Readonly<Record<string, Action<MessageSubject>>>

const gone = 'That message is no longer in flight.'

function flightOf({ world, id }: MessageSubject) {
  return get(world.inFlight, id)
}

function whyGone(subject: MessageSubject): string | null {
  return flightOf(subject) === undefined ? gone : null
}

function isHeld(subject: MessageSubject): boolean {
  return flightOf(subject)?.isHeld === true
}
