/** The parts of a lesson's picture that `show` and `hide` lines switch, and whether each is drawn without such a line. */
export const pictureParts = {
  ring: { isUsual: true, means: 'the servers; without them, the logs get the whole picture' },
  logs: { isUsual: true, means: 'the logs; without them, the servers get the whole picture' },
  roles: { isUsual: true, means: 'the crown, and the words and colours of the roles' },
  terms: { isUsual: true, means: 'the terms of servers, messages and entries' },
  timers: { isUsual: true, means: 'the election timers' },
  links: { isUsual: true, means: 'the links between the servers' },
  commit: { isUsual: true, means: 'which entries are committed' },
  values: { isUsual: true, means: 'the values in the state machines' },
  members: { isUsual: true, means: 'the voters' },
  verdict: { isUsual: true, means: 'whether the safety rules hold' },
  tally: { isUsual: false, means: 'the votes of a leader; those of a candidate are always drawn' },
  copies: {
    isUsual: false,
    means: 'how many servers hold the entry at `look`, or else the leader’s last entry',
  },
  indexes: { isUsual: false, means: 'the leader’s nextIndex and matchIndex' },
  fields: {
    isUsual: false,
    means: 'the fields of the message at `look`, against the log of its receiver',
  },
  sessions: { isUsual: false, means: 'serial numbers and session tables' },
  snapshot: { isUsual: false, means: 'the contents of a snapshot' },
  lease: { isUsual: false, means: 'the leader’s lease' },
  history: { isUsual: false, means: 'the requests of the clients, and their answers' },
  futures: { isUsual: false, means: 'in how many random futures an entry survives' },
  timing: { isUsual: false, means: 'sliders for timeout and delay, in place of the picture' },
} as const

export type PicturePart = keyof typeof pictureParts

export const picturePartNames = Object.keys(pictureParts) as readonly PicturePart[]

/** What is drawn unless a lesson says otherwise. */
export const usualParts: ReadonlySet<PicturePart> = new Set(
  picturePartNames.filter((part) => pictureParts[part].isUsual),
)
