import { practiceName, practiceOf, type Practice } from '../practice/practice'
import { parseLesson, type Lesson } from './lesson'
import { isBreakIt } from './puzzle'

/** A lesson or puzzle that comes with the page. */
export interface LessonFile {
  /** Its name in addresses and in stored progress: `figure-8`. */
  readonly name: string
  readonly text: string
}

export interface Chapter {
  readonly title: string
  readonly about: string
  /** Core chapters build on each other. The others are optional, and build only on the core. */
  readonly isCore: boolean
  /** Whether this is a good place for a break. The core takes three sittings of about an hour, and the test ends the last. */
  readonly endsSitting: boolean
  /** The path that Next follows. */
  readonly files: readonly LessonFile[]
  /** Further puzzles, beside the path. */
  readonly extras: readonly LessonFile[]
  /** The kind of generated questions that closes the chapter. */
  readonly practice: Practice['kind'] | null
  /** What to remember from it. */
  readonly summary: readonly string[]
}

const texts = new Map(
  Object.entries(
    import.meta.glob<string>('../{lessons,challenges,failures,puzzles,break-it}/*.raft', {
      query: '?raw',
      import: 'default',
      eager: true,
    }),
  ).map(([path, text]) => [path.replaceAll(/^.*\/\d*-?|\.raft$/gu, ''), text]),
)

const optional = { isCore: false, endsSitting: false, extras: [], practice: null, summary: [] }

export const chapters: readonly Chapter[] = [
  {
    title: 'The problem',
    about: 'How can a service go on when a computer fails?',
    isCore: true,
    endsSitting: false,
    files: filesOf('one-server copies one-order majority'),
    extras: [],
    practice: 'majority',
    summary: [
      'State machines that apply the same commands in the same order hold the same values. So the servers only have to agree on a log.',
      'Any two majorities share a server. A cluster of 2f+1 servers goes on with f of them down.',
      'Servers may crash and restart. Messages may be lost, late, repeated or out of order. No server lies.',
    ],
  },
  {
    title: 'Elections',
    about: 'How do servers choose a leader without any help?',
    isCore: true,
    endsSitting: false,
    files: filesOf(
      'first-leader elect-s2 terms two-leaders split-vote many-votes vote-back timing',
    ),
    extras: filesOf('depose no-winner old-votes'),
    practice: 'vote',
    summary: [
      'A follower whose timer runs out becomes a candidate: it raises its term, votes for itself and sends RequestVote.',
      'A server votes once in a term, and it takes a majority to win. So a term has at most one leader.',
      'Granting a vote restarts the election timer. Refusing one doesn’t.',
      'A server that sees a higher term adopts it and becomes a follower. It refuses requests of a lower term.',
      'Election timeouts are random, far longer than a round trip, and far shorter than the time between crashes.',
    ],
  },
  {
    title: 'Copying the log',
    about: 'How does a write get from the leader to every server?',
    isCore: true,
    endsSitting: true,
    files: filesOf(
      'commit stored-everywhere consistency-check no-check next-index reordered always-delete',
    ),
    extras: filesOf('two-crashed fewer-copies trust-commit'),
    practice: 'append',
    summary: [
      'The leader appends, sends AppendEntries, hears from a majority, raises commitIndex, applies and answers. Followers learn commitIndex from its next message.',
      'A follower accepts only if its entry at prevLogIndex has prevLogTerm. Then it deletes from the first conflict on, and appends what it lacks.',
      'nextIndex is a guess: it begins after the leader’s last entry and goes back with each refusal. matchIndex is confirmed: it begins at 0 and only grows.',
      'Late messages do no harm: a lower term is refused, a reply counts only in the term of its request, and only a conflict deletes entries.',
    ],
  },
  {
    title: 'A change of leader',
    about: 'After a crash the logs differ. Who may take over?',
    isCore: true,
    endsSitting: false,
    files: filesOf('failover any-log conflict-repair figure-7 better-log'),
    extras: filesOf('lost-write shorter-log jump-back'),
    practice: 'election',
    summary: [
      'A server votes only for a log that is at least as up-to-date as its own: the later last term wins, and with equal last terms the longer log.',
      'The new leader makes the other logs equal to its own. An entry that was not committed may survive or vanish.',
    ],
  },
  {
    title: 'Entries of earlier terms',
    about: 'The hardest case in the paper.',
    isCore: true,
    endsSitting: false,
    files: filesOf('figure-8 count-old-copies no-noop'),
    extras: filesOf('one-by-one majority-undone'),
    practice: 'commit',
    summary: [
      'A leader raises commitIndex to N when a majority has entry N and that entry is of its own term. All earlier entries are committed with it.',
      'An entry of an earlier term can be on a majority and still be replaced.',
      'A new leader appends a no-op, so that older entries are committed without waiting for a client.',
    ],
  },
  {
    title: 'What Raft guarantees',
    about: 'What can never happen, and what does that depend on?',
    isCore: true,
    endsSitting: true,
    files: filesOf('five-properties safety-argument possible-logs forget-vote lost-vote'),
    extras: filesOf('forget-term three-histories same-term'),
    practice: 'logs',
    summary: [
      'Election Safety, Leader Append-Only, Log Matching, Leader Completeness and State Machine Safety hold at every moment, whatever the timing.',
      'A majority that stores an entry and a majority that votes share a server. With the election restriction and the commit rule, every later leader has the entry.',
      'Along a log, terms never go down and no index is left out. Index and term identify an entry and all entries before it.',
      'currentTerm, votedFor and the log are on disk before a server replies. commitIndex, lastApplied, nextIndex and matchIndex may be forgotten.',
    ],
  },
  {
    title: 'A complete service',
    about: 'Clients that read and retry, servers that join and leave, and logs that grow.',
    isCore: true,
    endsSitting: false,
    files: filesOf(
      'minority-leader no-refusal sessions no-serials readindex one-at-a-time remove-server snapshot',
    ),
    extras: filesOf('stale-leader two-at-once'),
    practice: 'service',
    summary: [
      'A client without an answer sends its command again with the same serial number. Sessions make it count once.',
      'Before it answers a read, a leader must have committed an entry of its own term, and must hear from a majority again.',
      'A configuration counts as soon as it is in a log. A leader changes one member at a time, once the last change and an entry of its own term are committed.',
      'A leader that removes itself steps down when that is committed. A server that hears from its leader ignores RequestVote.',
      'A snapshot replaces applied entries. A follower that needs one of those gets InstallSnapshot.',
    ],
  },
  {
    ...optional,
    title: 'Raft in production',
    about: 'What real systems add for bad networks, clocks and disks.',
    files: filesOf('pre-vote check-quorum transfer lease members flow-control torn-write'),
  },
  {
    ...optional,
    title: 'Challenges',
    about: 'Short and tricky. Look at the servers, decide, then see whether you were right.',
    files: filesOf('deposed-leader late-message bad-mesh safe-to-run'),
  },
  {
    ...optional,
    title: 'Famous failures',
    about: 'What went wrong in real systems, and which rule or option would have prevented it.',
    files: filesOf('cloudflare-2020 membership-2015'),
  },
]

/** All lessons and puzzles, in the order of the course. */
export const lessonFiles: readonly LessonFile[] = chapters.flatMap(({ files, extras }) => [
  ...files,
  ...extras,
])

/** The text of a lesson or a puzzle. */
export function fileText(name: string): string | undefined {
  return texts.get(name)
}

/** Where the course goes on, and the label of the button that leads there. */
interface NextLesson {
  readonly name: string
  readonly label: string
}

const nextLabels = { Lesson: 'Next lesson', Puzzle: 'Next: a puzzle', 'Break it': 'Next: break it' }

/** What a learner is told to expect. */
export function kindOf(lesson: Lesson): keyof typeof nextLabels {
  return lesson.goal === null ? 'Lesson' : isBreakIt(lesson) ? 'Break it' : 'Puzzle'
}

export function lessonAfter(name: string): NextLesson | undefined {
  const practice = practiceOf(name)
  if (practice !== null)
    return {
      name: practiceName({ ...practice, seed: practice.seed + 1 }),
      label: 'Another question',
    }
  const chapter = chapterOf(name)
  if (chapter === undefined) return undefined
  const row = chapter.extras.some((file) => file.name === name) ? chapter.extras : chapter.files
  const next = row[row.findIndex((file) => file.name === name) + 1]
  if (next !== undefined) return { name: next.name, label: nextLabels[kindOf(readLesson(next))] }
  if (chapter.practice === null) return chapterAfter(name)
  return { name: practiceName({ kind: chapter.practice, seed: 1 }), label: 'Next: practice' }
}

/** The beginning of the next chapter, or the test that ends the core. Practice has no end, so this is the way on from it. */
export function chapterAfter(name: string): NextLesson | undefined {
  const chapter = chapterOf(name)
  const next = chapter && chapters[chapters.indexOf(chapter) + 1]
  if (chapter?.isCore === true && next?.isCore !== true)
    return { name: 'test', label: 'Next: the test' }
  return next?.files[0] && { name: next.files[0].name, label: 'Next chapter' }
}

/** The name under which progress is stored. All practice questions of a kind share one. */
export function progressName(name: string): string {
  const practice = practiceOf(name)
  if (practice === null) return name
  // Learners have the mark of chapter 7's practice under this name.
  return practice.kind === 'service' ? 'practice-mixed' : `practice-${practice.kind}`
}

/** The course's own files, by their text. Generated questions have no end, so they aren't kept. */
const parsed = new Map<string, ReturnType<typeof parseLesson>>()

/** The lesson in one of these files. A test reads them all, so a mistake in them is a bug. */
export function readLesson({ name, text }: LessonFile): Lesson {
  const lesson = parsed.get(text) ?? parseLesson(text)
  if (texts.get(name) === text) parsed.set(text, lesson)
  if ('steps' in lesson) return lesson
  throw new Error(
    `${name}: ${lesson.map(({ line, sentence }) => `${line}: ${sentence}`).join(' ')}`,
  )
}

function chapterOf(name: string): Chapter | undefined {
  const kind = practiceOf(name)?.kind
  return chapters.find(
    ({ files, extras, practice }) =>
      practice === kind || [...files, ...extras].some((file) => file.name === name),
  )
}

function filesOf(names: string): readonly LessonFile[] {
  return names.split(' ').map((name) => ({ name, text: texts.get(name) ?? '' }))
}
