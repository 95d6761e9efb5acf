import type { World } from '../../../core/world/world'
import { useMessageStep, useSubject } from '../../actions/playback/use-story'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { LogFoot } from '../../picture/logs/LogFoot'
import { comparedEntries } from '../../picture/logs/world/compared-entries'
import { Logs, type LogsProps } from '../../picture/logs/world/Logs'
import { selectionWords } from '../../picture/logs/world/entry-words'
import { useWorldBefore } from './use-world-before'

interface LogGridProps extends Omit<LogsProps, 'before' | 'followed' | 'compared' | 'foot'> {
  /** Marks the changes since this world instead. */
  readonly since?: World | null | undefined
}

/** The logs of a run. They mark what has changed in the current step of its story. */
export function LogGrid({ since, ...props }: LogGridProps) {
  const beforeStep = useWorldBefore()
  const selection = useFrameStore(useStores().viewStore, (state) => state.selection)
  const foot: LogsProps['foot'] = (grid, world) =>
    props.size !== 'slide' && (
      <LogFoot grid={grid} words={world && selectionWords(world, selection)} />
    )
  const { subject } = useSubject()
  const shown = useMessageStep()
  const compared = shown === null ? [] : comparedEntries(shown)
  const followed = compared[0]?.index ?? (subject?.type === 'entry' ? subject.index : undefined)
  return <Logs {...props} before={since ?? beforeStep} {...{ followed, compared, foot }} />
}
