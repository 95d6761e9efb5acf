import { useContext, useMemo, type ComponentType, type ReactNode } from 'react'

import { serverId, type ServerId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import { windowsStore } from '../../../playground/store/cluster-store'
import type { FaultPlace } from '../../actions/active-faults'
import { usePicture } from '../../parts/picture-context'
import { serverView } from '../../parts/server/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { isCampaign } from '../../parts/server/vote-text'
import { CommandCards } from '../commands/CommandCards'
import type { FaultChipProps, FaultSummaryProps } from '../faults/FaultChip'
import faultStyles from '../faults/FaultChip.module.css'
import { FaultMarks } from '../faults/FaultMarks'
import { useFaults } from '../faults/use-faults'
import { shownPerMille } from '../layout/detail'
import { divideOf, type Divide } from '../layout/divide'
import { pointAt, type Point } from '../layout/lane'
import { Note, Notes } from '../layout/Notes'
import { fullDisc } from '../layout/ring'
import { StepContext, useStage } from '../layout/stage-context'
import type { StageLayout } from '../layout/stage-layout'
import linkStyles from '../links/LinkLine.module.css'
import { HalvesKey, useHalvesOutline } from './Halves'
import { ServerLabel } from './server/ServerLabel'
import { labelWord, otherStandingText, slideNotes } from './slide-labels'

interface StageNotesProps {
  readonly sides: readonly Side[]
  readonly Chip: ComponentType<FaultChipProps>
  /** Stands for all faults on a stage that has no room for their chips. */
  readonly Summary: ComponentType<FaultSummaryProps>
  /** More notes, which get their places last. */
  readonly children?: ReactNode
}

/** The rest of a stage is for servers, links and messages. A slide keeps all notes that fit, since its text needs them. */
const mostFilled = 0.25

/** Says each thing where it acts: roles and commands beside their servers, and faults on what they break. */
export function StageNotes({ sides, Chip, Summary, children }: StageNotesProps) {
  const { layout, notes, isOnSlide } = useStage()
  const { parts } = usePicture()
  const divide = useMemo(() => divideOf(sides, layout), [sides, layout])
  const outline = useHalvesOutline()
  // A lesson holds messages and writes to show them one by one. That is no fault for its reader.
  const faults = useFaults().filter(({ verb }) => !isOnSlide || verb !== 'Release')
  const chipsOf = (id: string) =>
    faults
      .filter(({ place }) => place?.type === 'server' && place.server === id)
      .map((fault) => <Chip key={fault.label} fault={fault} />)
  const others = faults.filter(({ place }) => place?.type !== 'server')
  const isRunning = useFrameStore(useStores().clusterStore, (state) => shownPerMille(state) > 0)
  const steadyKey = isRunning ? faults.map(({ label }) => label).join() : null
  return (
    <>
      {divide !== null && (
        <svg className={linkStyles.layer} aria-hidden="true">
          <path className={linkStyles.divide} d={divide.path} data-divide />
        </svg>
      )}
      <Notes
        layout={layout}
        places={notes}
        linePoints={divide?.points}
        outline={parts.has('members') ? outline : undefined}
        steadyKey={steadyKey}
        mostFilled={isOnSlide ? undefined : mostFilled}
      >
        {faults.length > 0 && (
          <Note at={{ x: 0, y: 0 }} className={`${faultStyles.summary} nopan nowheel`}>
            <Summary faults={faults} />
          </Note>
        )}
        {[...layout.servers.keys()].map((id) => (
          <Label key={id} id={serverId(id)} chips={chipsOf(id)} />
        ))}
        <CommandCards />
        {others.map((fault) => (
          <Note key={fault.label} at={anchorOf(fault.place, layout, divide)}>
            <Chip fault={fault} />
          </Note>
        ))}
        {parts.has('members') && <HalvesKey />}
        {children}
      </Notes>
      <FaultMarks faults={faults} />
    </>
  )
}

/** In pixels. */
const narrowSlide = 440

function Label({ id, chips }: { readonly id: ServerId; readonly chips: readonly ReactNode[] }) {
  const { clusterStore } = useStores()
  const { layout, isOnSlide } = useStage()
  const spec = usePicture()
  const { changes } = useContext(StepContext)
  // A small slide has no room for the words about a change. Its sentence tells of that.
  const hasRoom = !isOnSlide || layout.size.width >= narrowSlide
  const word = useFrameStore(clusterStore, ({ world }) => {
    if (world === null) return ''
    const role = labelWord(world, id, spec.parts, isOnSlide)
    const isPlain = role === '' || role === 'follower'
    return isPlain && hasRoom && spec.parts.has('roles') ? (changes[id] ?? role) : role
  })
  const notes = useFrameStore(clusterStore, ({ world }) => {
    if (world === null) return []
    // Outside a lesson, votes matter only during an election.
    if (isOnSlide || isCampaign(world)) return slideNotes(world, id, spec)
    return [serverView(world, id)?.note ?? '']
  })
  const otherStanding = useFrameStore(clusterStore, ({ world }) => {
    return world !== null && hasRoom ? otherStandingText(world, id, spec.parts) : ''
  })
  const isOut = useFrameStore(windowsStore, ({ servers }) => servers.includes(id))
  const term = useFrameStore(clusterStore, ({ world }) => {
    const raft = world?.servers[id]?.server?.raft
    const isMissing = raft !== undefined && layout.disc < fullDisc && spec.parts.has('terms')
    return isMissing ? `term ${raft.currentTerm}` : ''
  })
  const lines = [...notes, otherStanding, isOut ? 'own window' : ''].filter(Boolean)
  if (word === '' && term === '' && lines.length === 0 && chips.length === 0) return null
  return (
    <ServerLabel id={id} word={word} term={term} lines={lines}>
      {chips}
    </ServerLabel>
  )
}

/** A fault of a client's link stands at its server. One without a place stands in the corner. */
function anchorOf(
  place: FaultPlace | null,
  layout: StageLayout,
  divide: Divide | null,
): Point | string {
  if (place?.type === 'partition' && divide !== null) return divide.end
  if (place?.type !== 'link') return { x: 0, y: 0 }
  const line = layout.line(place.from, place.to)
  if (line === null) return layout.servers.has(place.from) ? place.from : place.to
  // Beside the middle, where the link has its cross.
  const { x, y } = pointAt(line, 0.5)
  return { x, y: y + 1.6 * layout.font }
}
