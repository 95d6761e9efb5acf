import type { ServerId } from '../../core/raft/index'
import type { Candidacy, Read } from './facts/fact'

/** One step of a run, as a person would tell it. */
export interface StoryStep {
  /** Stays the same while the step grows. */
  readonly key: string
  /** How far the step has come. Moves compare it, and never the words. Missing if the step can't grow. */
  readonly stage?: string | undefined
  /** Changes when the step has more to tell within its stage. */
  readonly extent?: string
  readonly kind:
    | 'election'
    | 'command'
    | 'outcome'
    | 'load'
    | 'fault'
    | 'repair'
    | 'stepDown'
    | 'replacement'
    | 'snapshot'
    | 'members'
    | 'options'
    | 'violation'
  /** The first event that leads to the step. What differs from the world before it has changed. */
  readonly from: number
  /** Stands in for `from` as the start of the changes, if they began before the previous step's moment. */
  readonly changesFrom?: number | undefined
  /** The moment that shows the step. It increases strictly along the story. */
  readonly event: number
  /** The row of the list: "S1 and S2 replace x=2". */
  readonly title: string
  /** What happened and why. */
  readonly sentence: string
  /** Stands for `sentence` before or after the sentence of another step at the same moment, which tells the effect. */
  readonly shortSentence?: string
  /** The shortest sentence about a leader's end that the step tells. No caption leaves it out. */
  readonly leaderEnd?: string
  /** The event whose decision explains the step, if that is not `event`. */
  readonly whyEvent?: number
  /** Whether a violation or a wrong answer depends on what happens at its moment. */
  readonly isMistake?: boolean
  /** The votes of an election, for each of its latest terms. */
  readonly votes?: readonly TermVotes[]
  /** How it came about, and how it went on. They may lie among those of other steps. */
  readonly substeps?: readonly Substep[]
  /** Whether it tells of a command or an election that has not ended at its moment. In detail, its substeps stand in for it. */
  readonly isUnderWay?: boolean
  readonly subject?: Subject | undefined
}

/** What a step is about, so that its picture can show the votes, copies and messages. It began at the event `from`. */
export type Subject = { readonly from: number } & (
  | {
      readonly type: 'election'
      readonly term: number
      readonly candidacies: readonly Candidacy[]
      /** Whether the winner's count includes the votes that came after its win. */
      readonly countsLateVotes?: boolean
    }
  | {
      readonly type: 'entry'
      readonly leader: ServerId
      readonly index: number
      /** The step's moment, if it tells of a retry that the leader has not executed again. */
      readonly retryAt?: number | undefined
    }
  | {
      readonly type: 'read'
      readonly command: Read
      readonly name: string
      readonly leader: ServerId | null
      /** The round of heartbeats that confirmed the leader. The picture shows it from the event `at` on. */
      readonly confirmed: { readonly at: number; readonly round: number } | null
    }
)

/** A real moment of a step. Its sentence doesn't give away what comes later. */
export type Substep = Pick<StoryStep, 'event' | 'title' | 'sentence' | 'subject'> &
  Partial<Pick<StoryStep, 'kind' | 'stage'>>

export type Words = Pick<StoryStep, 'title' | 'sentence'>

/** What a step says. */
export type StepWords = Omit<StoryStep, 'key' | 'from' | 'event'>

/** Who voted for whom in one term. */
export interface TermVotes {
  readonly term: number
  readonly candidates: readonly string[]
  /** For each voter, its answer to each candidate. */
  readonly rows: readonly { readonly voter: string; readonly answers: readonly VoteAnswer[] }[]
  /** One sentence for each candidate that has not won: "In term 1, S4 got 1 of 5: S2 and S3 had already voted for S1." */
  readonly losers: readonly string[]
}

export interface VoteAnswer {
  readonly type: 'yes' | 'no' | 'missing'
  readonly text: string
}
