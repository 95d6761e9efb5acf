/** The usual names of each field, in lower case without punctuation. An earlier name wins over a later one. */
export const spellings = {
  term: 'term currentterm curterm leaderterm candidateterm followerterm replyterm',
  lastLogIndex: 'lastlogindex lastlogidx lastindex lastidx',
  lastLogTerm: 'lastlogterm lastterm',
  voteGranted: 'votegranted granted votegrant vote voted',
  prevLogIndex:
    'prevlogindex prevlogidx previouslogindex prelogindex previndex previdx prevlogentry prevlog',
  prevLogTerm: 'prevlogterm previouslogterm prelogterm prevterm',
  entries:
    'entries logentries logs log entrycount entriescount numentries nentries entrieslen entrieslength lenentries',
  leaderCommit:
    'leadercommit leadercommitindex leadercommitidx commitindex committedindex commitidx commitedlogs commit',
  success: 'success sucess succeeded accepted ok res',
  reject: 'reject rejected',
  matchIndex: 'matchindex matchidx lastappended',
  /** Only read if a mapping names it, because it may be no more than a hint. */
  nextIndex: '',
  /** Only read if a mapping names it. It marks a refusal that says nothing about the log. */
  busy: '',
  lastIncludedIndex:
    'lastincludedindex lastincludedlogindex lastincludeindex lastincludedidx snapshotindex',
  lastIncludedTerm: 'lastincludedterm lastincludedlogterm lastincludeterm snapshotterm',
  preVote: 'prevote isprevote',
  entryTerm: 'term logterm entryterm',
  entryIndex: 'index',
  entryCommand: 'command cmd op operation data payload value',
} as const

export type Field = keyof typeof spellings

export const isAnswer = (field: string): boolean => field === 'success' || field === 'voteGranted'

/** What a message's name says about it. */
export interface NameKind {
  readonly family: 'preVote' | 'vote' | 'append' | 'snapshot' | 'heartbeat' | 'ignore' | null
  readonly isReply: boolean
  /** etcd and TinyKV have one structure for all messages, so only the name tells them apart. */
  readonly isEtcd: boolean
}

const families: readonly (readonly [NameKind['family'], RegExp])[] = [
  ['preVote', /pre(request)?vote|preelect/],
  [
    'ignore',
    /^(ignore|error|msg(prop|propose|hup|beat|unreachable|checkquorum))$|timeoutnow|readindex|transferlead|leader(ship)?transfer|forward|redirect|snapstatus/,
  ],
  ['snapshot', /snap/],
  ['vote', /vote/],
  ['append', /append|replicat|^msgapp|^arpc/],
  ['heartbeat', /heartbeat/],
]

export const normalize = memoize((name) => name.toLowerCase().replace(/[^a-z0-9]/g, ''))

export const kindOfName = memoize((name): NameKind => {
  const normal = normalize(name)
  return {
    family: families.find(([, pattern]) => pattern.test(normal))?.[0] ?? null,
    isReply:
      /(res|resp|response|result|reply|ok|ack|granted|denied|accepted|rejected|refused|failed|success|failure)(rpc|msg|message)?$/.test(
        normal,
      ),
    isEtcd:
      /^(messagetype)?msg((app|vote|snap|heartbeat)(resp)?|(append|requestvote|snapshot|heartbeat)(response)?)$/.test(
        normal,
      ),
  }
})

/** The fields that a key may stand for, each with the key's place among that field's spellings. */
export const fieldsOfKey = memoize((key) =>
  (Object.keys(spellings) as Field[])
    .map((field) => ({ field, rank: spellings[field].split(' ').indexOf(normalize(key)) }))
    .filter(({ rank }) => rank >= 0 && normalize(key) !== ''),
)

export function memoize<T>(compute: (key: string) => T): (key: string) => T {
  const cache = new Map<string, T>()
  return (key) => {
    const cached = cache.get(key)
    if (cached !== undefined) return cached
    // The keys come from a user's file, so the cache must stay small.
    const max = { keyLength: 1000, keys: 1000 }
    const value = compute(key)
    if (key.length > max.keyLength) return value
    if (cache.size >= max.keys) cache.clear()
    cache.set(key, value)
    return value
  }
}
