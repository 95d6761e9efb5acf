import { LogGrid } from '../scene/LogGrid'
import { useRowWords } from '../../picture/rows/use-row-parts'

/** The table of the sandbox: each server's state, log and values. */
export function Rows() {
  return <LogGrid told={{ words: useRowWords() }} />
}
