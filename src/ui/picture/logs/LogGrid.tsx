import { Logs, type LogsProps } from './Logs'
import { useWorldBefore } from './use-world-before'

/** The logs of a run. They mark what has changed in the current step of its story. */
export function LogGrid(props: Omit<LogsProps, 'before'>) {
  return <Logs {...props} before={useWorldBefore()} />
}
