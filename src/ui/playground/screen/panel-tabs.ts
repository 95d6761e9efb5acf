import { peerName } from '../../../core/explain/words'
import { get } from '../../../core/lib/persistent-map'
import type { MessageId } from '../../../core/server/messages'
import type { World } from '../../../core/world/world'
import type { StageView } from '../../../runtime/recording/shared-run'
import type { Selection } from '../../../playground/store/selection-store'
import type { DebugTab } from '../../../route'

interface Tab {
  readonly id: DebugTab | 'selection'
  readonly words: string
}

/** The tabs above the panels. Those of the commands, of chaos and of the selection come when they are needed. */
export function tabsOf(panel: DebugTab, selection: Selection | null, hasChaos: boolean): Tab[] {
  const tabs: Tab[] = [
    { id: 'story', words: 'Story' },
    { id: 'next', words: 'Next events' },
    { id: 'breakpoints', words: 'Breakpoints' },
    { id: 'branches', words: 'Branches' },
    { id: 'scenario', words: 'Scenario' },
  ]
  if (panel === 'commands') tabs.push({ id: 'commands', words: 'Commands' })
  if (panel === 'chaos' || hasChaos) tabs.push({ id: 'chaos', words: 'Chaos' })
  if (selection !== null) tabs.push({ id: 'selection', words: nameOf(selection) })
  return tabs
}

function nameOf(selection: Selection): string {
  switch (selection.type) {
    case 'server':
      return selection.server
    case 'client':
      return peerName(selection.client)
    case 'link':
      return 'Link'
    case 'message':
      return 'Message'
    case 'entry':
      return 'Entry'
    case 'event':
      return 'Event'
  }
}

interface Picture {
  readonly world: World
  readonly view: StageView
  /** The message whose card is open. */
  readonly card: MessageId | null
}

/** Whether the selection is a message that has its card on the ring, or will have it in the next frame. */
export function hasOwnCard(selection: Selection | null, { world, view, card }: Picture): boolean {
  if (selection?.type !== 'message' || view !== 'ring') return false
  return selection.id === card || get(world.inFlight, selection.id) !== undefined
}
