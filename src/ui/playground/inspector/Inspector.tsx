import type { Selection } from '../../../playground/store/selection-store'
import { EventsAt } from '../story/EventsAt'
import { StoryList } from '../story/StoryList'
import panel from '../../parts/Panel.module.css'
import { useShownEvent } from '../../controls/time/use-follow-time'
import { Region, lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/** Loaded when first needed, because nothing can be selected before the page is shown. */
const ClientPanel = lazy(async () => (await import('./ClientPanel')).ClientPanel)
const EntryPanel = lazy(async () => (await import('./EntryPanel')).EntryPanel)
const EventPanel = lazy(async () => (await import('./EventPanel')).EventPanel)
const LinkPanel = lazy(async () => (await import('./LinkPanel')).LinkPanel)
const MessagePanel = lazy(async () => (await import('./MessagePanel')).MessagePanel)
const ServerPanel = lazy(async () => (await import('./ServerPanel')).ServerPanel)

/** Shows what is selected, or the list of events if nothing is. */
export function Inspector() {
  const { clusterStore, viewStore } = useStores()
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const hasWorld = useFrameStore(clusterStore, (state) => state.world !== null)
  if (selection === null || !hasWorld) return <StoryList />
  return <SelectionPanel selection={selection} hasRules />
}

interface SelectionProps {
  readonly selection: Selection
  /** Whether every event shows its rules and changes. The sandbox has those of the shown event under *Step*. */
  readonly hasRules?: boolean
}

/** What is selected, with its buttons and its latest events. */
export function SelectionPanel({ selection, hasRules = false }: SelectionProps) {
  return (
    <div className={panel.panel}>
      <Region key={keyOf(selection)} name="The selection">
        <Selected selection={selection} hasRules={hasRules} />
      </Region>
      <EventsAt key={`events ${JSON.stringify(selection)}`} selection={selection} />
    </div>
  )
}

function Selected({ selection, hasRules }: Required<SelectionProps>) {
  switch (selection.type) {
    case 'server':
      return <ServerPanel id={selection.server} />
    case 'link':
      return <LinkPanel a={selection.a} b={selection.b} />
    case 'message':
      return <MessagePanel id={selection.id} />
    case 'entry':
      return <EntryPanel server={selection.server} index={selection.index} />
    case 'client':
      return <ClientPanel selection={selection} />
    case 'event':
      return <SelectedEvent event={selection.event} hasRules={hasRules} />
  }
}

interface SelectedEventProps {
  readonly event: number
  readonly hasRules: boolean
}

/** Follows the shown event by itself, so that a heartbeat renders no other panel. */
function SelectedEvent({ event, hasRules }: SelectedEventProps) {
  const isUnderStep = useShownEvent() === event
  return <EventPanel event={event} hasRules={hasRules || !isUnderStep} />
}

/**
 * Different keys reset the panel for each selection, so that it never shows the previous one's data. All events
 * share a key: the panel keeps an event until the next one has been read, which avoids flicker.
 */
function keyOf(selection: Selection): string {
  return selection.type === 'event' ? 'event' : JSON.stringify(selection)
}
