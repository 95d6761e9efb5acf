import { useMemo, type ComponentType, type ReactNode } from 'react'

import { serverId, type ServerId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import type { FaultPlace } from '../../actions/active-faults'
import { usePicture, useTintOf } from '../../parts/picture-context'
import { Seats } from '../../parts/server/Seats'
import { useDataStore } from '../../parts/use-data-store'
import { useFrameStore } from '../../parts/use-frame-store'
import { FaultMarks, type FaultChipProps, type FaultSummaryProps } from '../faults/FaultChip'
import faultStyles from '../faults/FaultChip.module.css'
import { divideOf, type Divide } from '../layout/divide'
import { pointAt, type Point } from '../layout/lane'
import { Note, Notes } from '../layout/Notes'
import { fullDisc } from '../layout/ring'
import type { LabelModel } from '../layout/ring-model'
import { useStage } from '../layout/stage-context'
import type { StageLayout } from '../layout/stage-layout'
import linkStyles from '../links/LinkLine.module.css'
import { logRestMs } from '../logs/log-view'
import { HalvesKey, useHalvesOutline } from './Halves'
import { ServerLabel } from './server/ServerLabel'
import nodeStyles from './server/ServerNode.module.css'

interface StageNotesProps {
  readonly sides: readonly Side[]
  readonly Chip: ComponentType<FaultChipProps>
  /** Stands for all faults on a stage that has no room for their chips. */
  readonly Summary: ComponentType<FaultSummaryProps>
  /** The notes about clients' commands. */
  readonly commands?: ReactNode
  /** More notes, which get their places last. */
  readonly children?: ReactNode
}

/** The rest of a stage is for servers, links and messages. A slide keeps all notes that fit, since its text needs them. */
const mostFilled = 0.25

/** Says each thing where it acts: roles and commands beside their servers, and faults on what they break. */
export function StageNotes({ sides, Chip, Summary, commands, children }: StageNotesProps) {
  const { ring, layout, isOnSlide } = useStage()
  const { parts } = usePicture()
  const divide = useMemo(() => divideOf(sides, layout), [sides, layout])
  const outline = useHalvesOutline()
  const faults = useDataStore(ring, (model) => model.faults?.() ?? [], logRestMs)
  const chipsOf = (id: string) =>
    faults
      .filter(({ place }) => place?.type === 'server' && place.server === id)
      .map((fault) => <Chip key={fault.label} fault={fault} />)
  const others = faults.filter(({ place }) => place?.type !== 'server')
  const isRunning = useFrameStore(ring, ({ perMille }) => perMille > 0)
  const steadyKey = isRunning ? faults.map(({ label }) => label).join() : null
  return (
    <>
      {divide !== null && (
        <svg className={linkStyles.layer} aria-hidden="true">
          <path className={linkStyles.divide} d={divide.path} data-divide />
        </svg>
      )}
      <Notes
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
        {commands}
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

const noLabel: LabelModel = { word: '', lines: [] }

function Label({ id, chips }: { readonly id: ServerId; readonly chips: readonly ReactNode[] }) {
  const { ring, layout } = useStage()
  const hasTerms = usePicture().parts.has('terms')
  const needsTerm = hasTerms && layout.disc < fullDisc
  const label = useDataStore(ring, ({ labelOf }) => labelOf?.(id, layout) ?? noLabel)
  const { word, lines, counts = [] } = label
  const tintOf = useTintOf()
  const tint = useFrameStore(ring, ({ discOf }) => tintOf((hasTerms && discOf(id)?.term) || 1))
  const term = useFrameStore(ring, ({ discOf }) => {
    const disc = needsTerm ? discOf(id) : null
    const isRunning = disc !== null && disc.role !== 'down' && disc.status !== 'starting'
    return isRunning ? `term ${disc.term ?? '?'}` : ''
  })
  if (word === '' && term === '' && lines.length + counts.length + chips.length === 0) return null
  return (
    <ServerLabel id={id} word={word} term={term} lines={lines}>
      {chips}
      {counts.map(({ rows, text }) => (
        <span key={text} className={nodeStyles.count} data-tint={tint} aria-hidden="true">
          <Seats rows={rows} />
          <small>{text}</small>
        </span>
      ))}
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
