import { Fragment, use, type ReactNode, type ComponentType } from 'react'

import type { World } from '../../../core/world/world'
import { ClientLines } from '../commands/ClientLines'
import { ShownCommands } from '../commands/ShownCommands'
import { FaultChip, FaultCount } from '../faults/FaultChip'
import { StepContext } from '../layout/stage-context'
import { useRowParts } from '../rows/use-row-parts'
import { WorldFaults } from '../rows/WorldFaults'
import { Logs, type LogsProps } from '../logs/world/Logs'
import { Region, lazy } from '../../parts/Region'
import {
  PictureContext,
  usePicture,
  usualSpec,
  type Parts,
  type PictureSpec,
} from '../../parts/picture-context'
import { useScene } from '../scene/SceneProvider'
import { WorldColours } from '../scene/WorldColours'
import { PictureKey } from '../stage/world/PictureKey'
import { SlideStage, SlideStep } from '../stage/world/WorldStage'
import styles from './SlidePicture.module.css'

const SlideHistory = lazy(async () => (await import('../history/SlideHistory')).SlideHistory)

const SlideMessage = lazy(async () => (await import('../message-card/SlideMessage')).SlideMessage)

const ElectionTiming = lazy(async () => (await import('../timing/ElectionTiming')).ElectionTiming)

const SupposedLeader = lazy(async () => (await import('./SupposedLeader')).SupposedLeader)

/** Loads the lazy parts of lessons' pictures, for a page that may have to draw them at once. */
export function preloadPictures(): void {
  for (const part of [SlideHistory, SlideMessage, ElectionTiming, SupposedLeader])
    void part.preload()
}

export type PictureView = 'ring' | 'logs' | 'both' | 'none'

export interface StoryParts {
  /** Provides the `StepContext`. */
  readonly Marks: ComponentType<{ readonly children: ReactNode }>
  /** Logs that mark the changes of the story's step, or those `since` a world. */
  readonly Logs: ComponentType<
    Pick<LogsProps, 'size' | 'showsTerms' | 'told'> & { readonly since?: World | null | undefined }
  >
}

interface SlidePictureProps {
  readonly spec?: PictureSpec | undefined
  /** By default, as the spec says. */
  readonly view?: PictureView | undefined
  /** Whether a view `ring` has no room for rows, or is to have none. */
  readonly isRingAlone?: boolean | undefined
  /** The parts that follow a run's story as it is told. Without them, the scene has the story's step. */
  readonly story?: StoryParts | undefined
  /** Whether the step's motion is being played. */
  readonly isMoving?: boolean | undefined
  /** Rows to show instead of the cluster's. */
  readonly rows?: ReactNode
}

/** The ring and the rows, as large as their box allows: side by side, or in an upright box one above the other. */
export function SlidePicture(props: SlidePictureProps) {
  const { spec = usualSpec, view = viewOf(spec.parts) } = props
  if (view === 'none') return null
  const alone = (className: string | undefined, name: string, drawing: ReactNode) => (
    <div className={className} data-slide>
      <Region name={name}>{drawing}</Region>
    </div>
  )
  const { parts, supposition } = spec
  if (parts.has('timing'))
    return alone(styles.picture, 'The timing of elections', <ElectionTiming />)
  if (parts.has('history') && !parts.has('ring') && !parts.has('logs'))
    return (
      <PictureContext value={spec}>
        {alone(styles.picture, insetNames.history, <SlideHistory />)}
      </PictureContext>
    )
  if (supposition !== undefined)
    return alone(styles.box, 'The supposed leader', <SupposedLeader {...{ supposition, spec }} />)
  const Marks = (followsStory(spec) ? props.story?.Marks : undefined) ?? Fragment
  return (
    <WorldColours>
      <PictureContext value={spec}>
        <div className={styles.box} data-slide>
          <Region name="The picture">
            <Marks>
              <SlideStep>
                <ShownCommands>
                  <Drawings {...props} view={view} />
                </ShownCommands>
              </SlideStep>
            </Marks>
          </Region>
          <div className={styles.dock} data-dock />
          <div className={styles.key}>
            <PictureKey view={view} />
          </div>
        </div>
      </PictureContext>
    </WorldColours>
  )
}

const chips = { Chip: FaultChip, Summary: FaultCount }

/** The ring, the rows and an inset. */
function Drawings(props: SlidePictureProps & { readonly view: Exclude<PictureView, 'none'> }) {
  const { view, isMoving = false } = props
  const spec = usePicture()
  const inset = insetOf(spec)
  const hasRows = view !== 'ring' || props.isRingAlone !== true
  const layout = view === 'ring' && hasRows ? 'both' : view
  return (
    <div
      className={styles.picture}
      data-view={layout}
      data-logs={view !== 'ring'}
      data-inset={inset}
    >
      {view !== 'logs' && (
        <div className={styles.ring} data-messages={isMoving || spec.parts.has('messages')}>
          <Region name="The servers">
            <SlideStage hasRows={hasRows} />
          </Region>
          {!hasRows && (
            <div className={styles.beside}>
              <WorldFaults {...chips} room={30} />
              <ClientLines lines={spec.clientLines ?? 2} />
            </div>
          )}
        </div>
      )}
      {hasRows && (
        <div className={styles.logs}>
          <Region name="The logs">
            {props.rows ?? (
              <SlideRows
                story={props.story}
                hasLogs={view !== 'ring'}
                showsTerms={view === 'logs' || inset === 'fields'}
              />
            )}
          </Region>
        </div>
      )}
      {inset !== undefined && (
        <div className={styles.inset}>
          <Region name={insetNames[inset]} isSmall>
            {inset === 'fields' && <SlideMessage isMoving={isMoving} />}
            {inset === 'history' && <SlideHistory />}
          </Region>
        </div>
      )}
    </div>
  )
}

interface SlideRowsProps extends Pick<SlidePictureProps, 'story'> {
  readonly hasLogs: boolean
  readonly showsTerms: boolean
}

/** A lesson or a demo tells the logs what to mark their changes against. Elsewhere the story of the run does. */
function SlideRows({ story, hasLogs, showsTerms }: SlideRowsProps) {
  const told = useRowParts(chips, { hasLogs })
  const spec = usePicture()
  const around = use(StepContext)
  const { before = spec.before, step } = useScene((scene) => ({
    before: scene.before,
    step: scene.story,
  }))
  const logs = { size: 'slide', showsTerms, told } as const
  if (before !== undefined && !followsStory(spec)) return <Logs {...logs} before={before} />
  if (story !== undefined && around.isDemoSlide !== true)
    return <story.Logs {...logs} since={before} />
  const { subject, before: ofStory } = step ?? around
  const followed = subject?.type === 'entry' ? subject.index : undefined
  return <Logs {...logs} before={before ?? ofStory} followed={followed} />
}

/** Whether a lesson's picture shows the votes, copies and lost messages of its recording's story. They could answer a question. */
export function followsStory({ kind, hasQuestion }: PictureSpec): boolean {
  return kind === 'recordedLesson' && hasQuestion !== true
}

/** A picture can't be empty: without logs there is a ring, whose rows show roles. */
export function viewOf(parts: Parts): Exclude<PictureView, 'none'> {
  if (!parts.has('logs')) return 'ring'
  return parts.has('ring') ? 'both' : 'logs'
}

const insetNames = {
  fields: 'The message',
  history: 'The history',
}

/** There is room for one. */
function insetOf({ parts, look }: PictureSpec): keyof typeof insetNames | undefined {
  if (parts.has('fields') && look?.type === 'message') return 'fields'
  return parts.has('history') ? 'history' : undefined
}
