import {
  useLayoutEffect,
  useRef,
  useState,
  type ComponentProps,
  type CSSProperties,
  type RefObject,
} from 'react'

import { peerName } from '../../../core/explain/words'
import type { World } from '../../../core/world/world'
import type { Selection } from '../../../playground/store/selection-store'
import { offerOf, type Offer } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { linkActions } from '../../actions/link-actions'
import { serverActions } from '../../actions/server-actions'
import { usePerform } from '../../actions/use-perform'
import { useStores } from '../../parts/stores'
import { useDataStore } from '../../parts/use-data-store'
import { useFrameStore } from '../../parts/use-frame-store'
import { useIsSmallWindow } from '../../parts/use-media'
import { pointAt } from '../../picture/layout/lane'
import { useStage } from '../../picture/layout/stage-context'
import type { StageLayout } from '../../picture/layout/stage-layout'
import { logRestMs } from '../../picture/logs/log-view'
import styles from './StageTools.module.css'
import { closeMenu, discOf, selectedLinkButton, useServerMenu } from './use-server-menu'

type Subject = Extract<Selection, { readonly type: 'server' | 'link' }>

/** A short menu beside the selected server or link, or on a phone below the ring. */
export function SelectionBar() {
  const selection = useFrameStore(useStores().viewStore, (state) =>
    state.selection === state.selectionWithoutMenu ? null : state.selection,
  )
  if (selection?.type !== 'server' && selection?.type !== 'link') return null
  return <Buttons key={JSON.stringify(selection)} subject={selection} />
}

/** On a lower stage the menu has two columns. */
const tallStage = 400
/** In pixels: the width of two columns of the first actions and of all, and the space to the stage's edges. */
const twoColumns = { first: 240, all: 280 }
const edge = 8
/** In pixels. */
const actionHeight = 36

function Buttons({ subject }: { readonly subject: Subject }) {
  const { layout } = useStage()
  const { clusterStore, viewStore } = useStores()
  const { perform } = usePerform('notice')
  const menu = useRef<HTMLDivElement>(null)
  const owner = subject.type === 'server' ? subject.server : null
  useServerMenu(menu, owner)
  const [isOpen, setOpen] = useState(false)
  const { first, more } = useDataStore(
    clusterStore,
    ({ world }) => offersFor(world, subject),
    logRestMs,
  )
  const name = subject.type === 'server' ? subject.server : 'this link'
  const isSheet = useIsSmallWindow()
  const place = placeBeside(subject, layout)
  const isNarrow = !isSheet && place.maxWidth < twoColumns[isOpen ? 'all' : 'first']
  const all = [...first, ...more]
  // One column may have no room for all actions, with its title and Less.
  const hasRoomForAll = !isNarrow || (all.length + 2) * actionHeight < layout.size.height
  const offers = !isOpen ? first : hasRoomForAll ? all : more
  const tabIndex = owner === null ? undefined : -1
  function choose(offer: Offer): void {
    const opener =
      subject.type === 'server'
        ? discOf(menu.current, subject.server)
        : selectedLinkButton(menu.current)
    opener?.focus({ preventScroll: true })
    closeMenu(viewStore)
    perform(offer)
  }
  if (first.length === 0) return null
  const Box = isSheet ? Sheet : 'div'
  return (
    <Box
      ref={menu}
      style={place}
      className={`${styles.selection} nopan nowheel`}
      data-wide={!isNarrow && (isOpen || layout.size.height < tallStage)}
      data-screen-only
      role="group"
      aria-label="Selection"
    >
      <b>{titleOf(subject)}</b>
      {offers.map((offer, i) => (
        <ActionButton
          key={i}
          className=""
          aria-label={`${offer.label}: ${name}`}
          offer={offer}
          perform={choose}
          tabIndex={tabIndex}
        />
      ))}
      {more.length > 0 && (
        <button
          type="button"
          aria-label={`${isOpen ? 'Less' : 'More'}: ${name}`}
          aria-expanded={isOpen}
          tabIndex={tabIndex}
          onClick={() => setOpen(!isOpen)}
        >
          {isOpen ? 'Less' : 'More…'}
        </button>
      )}
    </Box>
  )
}

type SheetProps = ComponentProps<'div'> & { readonly ref: RefObject<HTMLDivElement | null> }

/** The menu of a phone. It is a popover, because the stage clips all else that is in it. */
function Sheet({ ref, className, role, 'aria-label': label, children }: SheetProps) {
  useLayoutEffect(() => ref.current?.showPopover(), [ref])
  return (
    <div ref={ref} className={className} role={role} aria-label={label} popover="manual">
      {children}
    </div>
  )
}

function titleOf(subject: Subject): string {
  if (subject.type === 'server') return subject.server
  return `${peerName(subject.a)}–${peerName(subject.b)}`
}

/** On the wider side of a server, or of a link's middle. A client's link has its menu at the server. */
function placeBeside(subject: Subject, layout: StageLayout): CSSProperties & { maxWidth: number } {
  const { servers, size, disc, font } = layout
  const line = subject.type === 'link' ? layout.line(subject.a, subject.b) : null
  const server = subject.type === 'server' ? subject.server : subject.b
  const { x = 0, y = 0 } = (line === null ? servers.get(server) : pointAt(line, 0.5)) ?? {}
  const gap = font + (line === null ? disc / 2 : 0)
  const side = x < size.width / 2 + 1 ? { left: x + gap } : { right: size.width - x + gap }
  return {
    ...side,
    top: y,
    // The lower its place, the more of it stands above that. So it stays on the stage at any height.
    translate: `0 ${(-100 * y) / size.height}%`,
    maxWidth: Math.max(x, size.width - x) - gap - edge,
    maxHeight: size.height - edge,
  }
}

const firstActions = [
  'crashOrRestart',
  'cutOffOrReconnect',
  'changeSide',
  'put',
  'get',
  'getLocal',
  'timeOut',
] as const
const moreActions = [
  'freezeOrThaw',
  'makeLeader',
  'transfer',
  'compact',
  'promote',
  'demote',
  'remove',
] as const

/** The actions that apply now: those that the menu opens with, and those behind More. */
function offersFor(
  world: World | null,
  subject: Subject,
): Record<'first' | 'more', readonly Offer[]> {
  const applying = (offers: readonly Offer[]) => offers.filter(({ whyNot }) => whyNot === null)
  if (world !== null && subject.type === 'link') {
    const link = { world, a: subject.a, b: subject.b }
    const actions = [linkActions.cutOrHeal, linkActions.dropHalfOrNone]
    const directions = [link, { world, a: link.b, b: link.a }]
    return {
      first: applying(actions.map((action) => offerOf(action, link))),
      more: directions.map((direction) => offerOf(linkActions.cutOrHealOneWay, direction)),
    }
  }
  const slot = subject.type === 'server' ? world?.servers[subject.server] : undefined
  if (world === null || slot === undefined) return { first: [], more: [] }
  const offersOf = (names: readonly (keyof typeof serverActions)[]) =>
    applying(names.map((name) => offerOf(serverActions[name], { world, slot })))
  return { first: offersOf(firstActions), more: offersOf(moreActions) }
}
