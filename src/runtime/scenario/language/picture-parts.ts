const usual = [
  'ring',
  'logs',
  'roles',
  'terms',
  'timers',
  'links',
  'messages',
  'names',
  'commit',
  'values',
  'members',
  'verdict',
] as const

const onRequest = [
  'tally',
  'copies',
  'indexes',
  'fields',
  'applied',
  'serials',
  'sessions',
  'snapshot',
  'lease',
  'history',
  'futures',
  'timing',
] as const

/** The parts of a lesson's picture that `show` and `hide` lines switch. */
export const picturePartNames = [...usual, ...onRequest] as const

export type PicturePart = (typeof picturePartNames)[number]

/** What is drawn unless a lesson says otherwise. */
export const usualParts: ReadonlySet<PicturePart> = new Set(usual)
