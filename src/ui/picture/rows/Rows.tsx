import { LogGrid } from '../logs/world/LogGrid'
import { useRowWords } from './use-row-parts'

/** The table of the sandbox: each server's state, log and values. */
export function Rows() {
  return <LogGrid told={{ words: useRowWords() }} />
}
