/** One step of a run, as a person would tell it. */
export interface StoryStep {
  /** Stays the same while the step grows. */
  readonly key: string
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
  /** The moment that shows the step. It increases strictly along the story. */
  readonly event: number
  /** The row of the list: "S1 and S2 replace x=2". */
  readonly title: string
  /** What happened and why. */
  readonly sentence: string
}
