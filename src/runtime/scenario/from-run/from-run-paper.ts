import type { RecordedStep } from '../../cluster/cluster'
import { sentencesOf, sentenceText } from '../../../core/explain/sentences'
import { utf8Length } from '../../../core/lib/utf8'
import { printLine } from '../language/print'
import { lineWith, type Statement } from '../language/syntax'
import { limits } from '../language/words'

/** So many lines of commands lead to the state that the run has after this event. */
interface Checkpoint {
  readonly lines: number
  readonly event: number
}

/** Room for the lines at the beginning and the end. */
const spareLines = 100
const spareBytes = 32 * 1024
/** The column of comments, if the line leaves room. */
const commentColumn = 29

/** Collects the commands of a scenario, until they no longer repeat the run or no longer fit. */
export class Paper {
  readonly lines: string[] = []
  /** In order, from the declarations on. Of later ones with the same lines, only the latest. */
  readonly checkpoints: Checkpoint[] = []
  /** What the reader should know. */
  readonly notes = new Set<string>()
  isStopped = false
  private bytes = 0

  line(statement: Statement): void {
    this.put(this.lines.length, printLine(lineWith(statement)))
  }

  /** Adds a comment to a line if its step had a notable result. */
  comment(line: number, step: RecordedStep): void {
    const [text, says] = [this.lines[line], milestoneOf(step)]
    if (text !== undefined && says !== '') this.put(line, `${text.padEnd(commentColumn)} # ${says}`)
  }

  /** Ends the commands. Only the first reason is noted. */
  stop(why: string): void {
    if (!this.isStopped) this.notes.add(why)
    this.isStopped = true
  }

  checkpoint(event: number): void {
    const { checkpoints, lines } = this
    if (checkpoints.length > 1 && checkpoints.at(-1)?.lines === lines.length) checkpoints.pop()
    checkpoints.push({ lines: lines.length, event })
  }

  private put(line: number, text: string): void {
    this.bytes += utf8Length(text) - utf8Length(this.lines[line] ?? '')
    this.lines[line] = text
    if (this.lines.length > limits.lines - spareLines || this.bytes > limits.bytes - spareBytes)
      this.stop('The run has more commands than a scenario may have.')
  }
}

/** Empty unless a server has done something notable. The lines for links, disks and messages already say what happened. */
function milestoneOf(step: RecordedStep): string {
  const isOfServer = step.record.type === 'step' || step.record.type === 'boot'
  const worth = isOfServer ? sentencesOf(step).find(({ isMilestone }) => isMilestone) : undefined
  return worth === undefined ? '' : sentenceText(worth).replace(/\s+/g, ' ').slice(0, 200)
}
