import type { World } from '../../../../core/world/world'
import { useSubject } from '../../../actions/playback/use-story'
import { useStores } from '../../../parts/stores'
import { useDataStore } from '../../../parts/use-data-store'
import { useFrameStore } from '../../../parts/use-frame-store'
import { carries } from '../../layout/detail'
import { LogFoot } from '../LogFoot'
import { Logs, type LogsProps } from './Logs'
import type { FollowedEntry } from './entry-fate'
import { selectionWords } from './entry-words'
import { useWorldBefore } from './use-world-before'

interface LogGridProps extends Omit<LogsProps, 'before' | 'followed' | 'foot'> {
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
  const followed = useFollowedEntry()
  return <Logs {...props} before={since ?? beforeStep} followed={followed} foot={foot} />
}

function useFollowedEntry(): FollowedEntry | null {
  const { subject } = useSubject()
  return useDataStore(useStores().clusterStore, ({ lost }) => {
    if (subject?.type !== 'entry') return null
    const { leader, index, from } = subject
    const copies = lost.filter(
      ({ flight, event }) => event >= from && carries(flight.message, leader, index),
    )
    return { leader, index, lostTo: [...new Set(copies.map(({ flight }) => flight.to))] }
  })
}
