import type { RecordedStep } from '../../cluster/cluster'
import { sentencesOf, sentenceText } from '../../../core/explain/sentences'
import { utf8Length } from '../../../core/lib/utf8'
import { printLine } from '../language/print'
import type { Statement } from '../language/syntax'
import { limits } from '../language/words'

/** So many lines of commands lead to the state that the run has after this event. */
interface Checkpoint {
  readonly lines: number
  readonly event: number
}

/** Collects the commands of a scenario, until they no longer repeat the run or no longer fit. */
export interface Paper {
  readonly lines: readonly string[]
  /** In order, from the declarations on. Of later ones with the same lines, only the latest. */
  readonly checkpoints: readonly Checkpoint[]
  /** What the reader should know; each note appears once. */
  readonly notes: ReadonlySet<string>
  line(statement: Statement): void
  /** Adds a comment to a line if its step had a notable result. */
  comment(line: number, step: RecordedStep): void
  note(sentence: string): void
  /** Ends the commands. Only the first reason is noted. */
  stop(why: string): void
  isStopped(): boolean
  checkpoint(event: number): void
}

/** Room for the lines at the beginning and the end. */
const spareLines = 100
const spareBytes = 32 * 1024
/** The column of comments, if the line leaves room. */
const commentColumn = 29

export function createPaper(): Paper {
  const lines: string[] = []
  const checkpoints: Checkpoint[] = []
  const notes = new Set<string>()
  let bytes = 0
  let isStopped = false

  function stop(why: string): void {
    if (!isStopped) notes.add(why)
    isStopped = true
  }

  function put(line: number, text: string): void {
    bytes += utf8Length(text) - utf8Length(lines[line] ?? '')
    lines[line] = text
    if (lines.length > limits.lines - spareLines || bytes > limits.bytes - spareBytes)
      stop('The run has more commands than a scenario may have.')
  }

  return {
    lines,
    checkpoints,
    notes,
    line(statement) {
      put(lines.length, printLine({ number: 0, statement, columns: [], comment: null }))
    },
    comment(line, step) {
      const [text, says] = [lines[line], milestoneOf(step)]
      if (text !== undefined && says !== '') put(line, `${text.padEnd(commentColumn)} # ${says}`)
    },
    note: (sentence) => void notes.add(sentence),
    stop,
    isStopped: () => isStopped,
    checkpoint(event) {
      if (checkpoints.length > 1 && checkpoints.at(-1)?.lines === lines.length) checkpoints.pop()
      checkpoints.push({ lines: lines.length, event })
    },
  }
}

/** Empty unless a server has done something notable. The lines for links, disks and messages already say what happened. */
function milestoneOf(step: RecordedStep): string {
  const isOfServer = step.record.type === 'step' || step.record.type === 'boot'
  const worth = isOfServer ? sentencesOf(step).find(({ isMilestone }) => isMilestone) : undefined
  return worth === undefined ? '' : sentenceText(worth).replace(/\s+/g, ' ').slice(0, 200)
}
