import type { Cue, Deck } from '../../deck/deck'
import type { BranchLabel, Debugger } from '../../playground/debug/debugger'
import { defaultView, firstEventOf } from '../../runtime/recording/shared-run'
import { byCues, byPace, type PlainCue } from './keyframes'
import type { Projector } from './show-slide'

/** Shows a deck on a page's debugger, whose branches its recordings are. So scripts, Share and a first act find the slide. */
export interface DebuggerProjector extends Projector {
  /** The branch of a recording. It is added when it is first needed. */
  branchOf(run: number): Promise<string>
}

interface Naming {
  /** What the branch of a recording that begins by itself is called. */
  readonly label?: BranchLabel
  /** The branches of the first recordings, if the page has opened them already. */
  readonly opened?: readonly string[]
}

export function projectOnDebugger(
  cluster: Debugger,
  deck: Deck,
  { label = {}, opened = [] }: Naming = {},
): DebuggerProjector {
  const branches = opened.map((id) => Promise.resolve(id))

  async function add(run: number): Promise<string> {
    const recording = deck.recordings[run]
    if (recording === undefined) throw new Error(`The deck has no recording ${run}.`)
    const { parent, header, records, stood } = recording
    if (parent === null) {
      const view = { ...defaultView, name: null, beside: null, moment: firstEventOf(header) }
      return cluster.add({ header, records, stood, ...view, hash: NaN }, label)
    }
    const from = { branch: await branchOf(parent.run), event: parent.event }
    const id = await cluster.addFork(
      from,
      deck.goal === null ? 'another ending' : 'a solution',
      records,
    )
    cluster.label(id, { origin: 'opened' })
    return id
  }

  const branchOf = (run: number) => (branches[run] ??= add(run))

  async function plainCues(cue: Cue): Promise<readonly PlainCue[]> {
    if (cue.type !== 'recorded') return [cue]
    const { timesBetween } = await import('./recorded-motion')
    const times = await timesBetween(cluster, await branchOf(cue.run), cue.event, cue.until)
    return times.map((time) => ({ ...time, run: cue.run, type: 'step' }))
  }

  return {
    branchOf,
    async show({ run, event, at }, signal) {
      const branch = await branchOf(run)
      // Servers that the reader has started would go on unseen, or take the screen back.
      await cluster.settled()
      signal?.throwIfAborted()
      await cluster.suspend()
      await cluster.goTo(event, branch, at)
    },
    worldAt: async ({ run, event }) => cluster.worldAt(event, await branchOf(run)),
    async keyframesOf({ cues }) {
      const plain = (await Promise.all(cues.map(plainCues))).flat()
      return deck.pace === null ? byCues(plain) : byPace(plain, deck.pace)
    },
  }
}
