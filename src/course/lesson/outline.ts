import { practiceName, practiceOf, type Practice } from '../practice/practice'
import { parseLesson, type Lesson } from '../../deck/lesson'

/* The order of the course. Its texts are in `course.ts`, so that one lesson can be shown before the others have arrived. */

/** A lesson or puzzle that comes with the page. */
export interface LessonFile {
  /** Its name in addresses and in stored progress: `figure-8`. */
  readonly name: string
  readonly text: string
}

export interface ChapterOutline<File = string> {
  readonly title: string
  readonly about: string
  /** Core chapters build on each other. The others are optional, and build only on the core. */
  readonly isCore: boolean
  /** Whether this is a good place for a break. The core takes three sittings of about an hour, and the test ends the last. */
  readonly endsSitting: boolean
  /** The path that Next follows. */
  readonly files: readonly File[]
  /** Further lessons and puzzles, beside the path. */
  readonly extras: readonly File[]
  /** The kinds of generated questions that close the chapter. */
  readonly practice: readonly Practice['kind'][]
  /** What to remember from it. */
  readonly summary: readonly string[]
}

const paths = new Map(
  Object.keys(import.meta.glob('../{lessons,challenges,failures,puzzles,break-it}/*.raft')).map(
    (path) => [nameOfFile(path), path],
  ),
)

/** The whole idea as one story. It stands before the course, in no chapter. */
export const shortLesson = 'in-15-minutes'

const optional = { isCore: false, endsSitting: false, extras: [], practice: [], summary: [] }

export const outline: readonly ChapterOutline[] = [
  {
    title: 'The problem',
    about: 'How can a service go on when a computer fails?',
    isCore: true,
    endsSitting: false,
    files: namesIn('one-server copies one-order majority reply-first'),
    extras: [],
    practice: ['majority'],
    summary: [
      'State machines that apply the same commands in the same order hold the same values. So the servers only have to agree on a log.',
      'Any two majorities share a server. A cluster works while a majority runs, so five servers can do without two.',
      'Raft copes with crashes, and with messages that are lost, late, repeated or out of order. It assumes that no server lies.',
      'When a rule changes, ask: Which promise does the old rule keep? Who relies on it? What is the shortest run in which that matters?',
    ],
  },
  {
    title: 'Elections',
    about: 'How do servers choose a leader without any help?',
    isCore: true,
    endsSitting: false,
    files: namesIn('first-leader elect-s2 terms split-vote old-votes timing'),
    extras: namesIn('two-leaders vote-back depose no-winner many-votes'),
    practice: ['vote'],
    summary: [
      'A follower whose timer runs out becomes a candidate. It raises its term, votes for itself and sends RequestVote.',
      'A term has at most one leader, because each server votes once in a term and the winner needs a majority.',
      'A server restarts its election timer when it grants a vote, but not when it refuses a vote.',
      'A server that sees a higher term adopts that term and becomes a follower. It refuses requests of a lower term.',
      'Election timeouts are random, so that ties are rare. They should be far longer than a round trip, and far shorter than the time between crashes.',
    ],
  },
  {
    title: 'Copying the log',
    about: 'How does a write get from the leader to every server?',
    isCore: true,
    endsSitting: true,
    files: namesIn('commit consistency-check next-index reordered whole-log'),
    extras: namesIn(
      'stored-everywhere two-crashed fewer-copies no-check always-delete trust-commit',
    ),
    practice: ['append'],
    summary: [
      'The leader appends an entry and sends it in AppendEntries. When a majority has stored the entry, the leader raises commitIndex, applies the entry and answers the client. Its next message tells the followers.',
      'A follower accepts entries only if its entry at prevLogIndex has the term prevLogTerm. It deletes its own entries only from the first conflict on.',
      'nextIndex is the leader’s guess of what to send next, and each refusal lowers it. matchIndex is what a follower has confirmed, so the leader counts copies by matchIndex.',
      'Late messages do no harm, because servers refuse lower terms, and a reply counts only in the term of its request.',
    ],
  },
  {
    title: 'A change of leader',
    about: 'After a crash the logs differ. Who may take over?',
    isCore: true,
    endsSitting: false,
    files: namesIn('failover conflict-repair better-log'),
    extras: namesIn('figure-7 any-log lost-write shorter-log jump-back'),
    practice: ['election'],
    summary: [
      'A server votes only for a candidate whose log is at least as up-to-date as its own. This keeps a server that lacks a committed entry from winning.',
      'The log that ends in the later term is more up-to-date. If the last terms are equal, the longer log is more up-to-date.',
      'The new leader makes the other logs equal to its own. An entry that was not committed may survive, or it may be replaced.',
    ],
  },
  {
    title: 'Entries of earlier terms',
    about: 'The hardest case in the paper.',
    isCore: true,
    endsSitting: false,
    files: namesIn('figure-8 one-by-one'),
    extras: namesIn('count-old-copies no-noop majority-undone'),
    practice: ['commit'],
    summary: [
      'An entry of an earlier term can be on a majority and still be replaced, because a server whose log ends in a later term can win without it.',
      'So a leader counts copies only for entries of its own term. When it commits such an entry, all entries before it are committed too.',
      'A new leader appends a no-op, so that it can commit older entries without waiting for a client to write.',
    ],
  },
  {
    title: 'What Raft guarantees',
    about: 'What can never happen, and what does that depend on?',
    isCore: true,
    endsSitting: true,
    files: namesIn('five-properties possible-logs forget-vote lost-vote two-saves'),
    extras: namesIn('safety-argument forget-term three-histories same-term'),
    practice: ['logs'],
    summary: [
      'Election Safety, Leader Append-Only, Log Matching, Leader Completeness and State Machine Safety hold at every moment, however slow servers and messages are.',
      'The majority that stores a committed entry shares a server with every majority that votes later. Because of the election restriction and the commit rule, that server votes only for a candidate that has the entry.',
      'Along a log, terms never go down. Two logs with the same term at an index are equal up to that index.',
      'A server saves currentTerm, votedFor and its log before it replies, because others rely on them. It can rebuild everything else after a crash.',
    ],
  },
  {
    title: 'A complete service',
    about: 'Clients that read and retry, servers that join and leave, and logs that grow.',
    isCore: true,
    endsSitting: false,
    files: namesIn('minority-leader sessions readindex one-at-a-time snapshot late-snapshot'),
    extras: namesIn('answer-by-index remove-server no-refusal stale-leader no-serials two-at-once'),
    practice: ['service', 'history'],
    summary: [
      'A client has one command outstanding. If it gets no answer, it sends the command again with the same serial number. The client’s session makes sure that the command runs only once.',
      'Before a leader answers a read, it must have committed an entry of its own term. It must also hear from a majority again, because another server may lead by now.',
      'A server uses a configuration as soon as it is in its log. A leader changes one member at a time, after the previous change and an entry of its own term are committed.',
      'Every server takes its own snapshots, which replace entries that it has applied. If a follower needs one of those entries, the leader sends InstallSnapshot.',
    ],
  },
  {
    ...optional,
    title: 'Raft in production',
    about: 'What real systems add for bad networks, clocks and disks.',
    files: namesIn('pre-vote check-quorum transfer lease members flow-control torn-write'),
  },
  {
    ...optional,
    title: 'Challenges',
    about: 'Short and tricky. Look at the servers, decide, then see whether you were right.',
    files: namesIn('deposed-leader late-message bad-mesh safe-to-run'),
  },
  {
    ...optional,
    title: 'Famous failures',
    about: 'What went wrong in real systems, and which rule or option would have prevented it.',
    files: namesIn('cloudflare-2020 membership-2015'),
  },
]

/** The step at which a lesson's optional end begins. Those steps stay in their lesson, because addresses name them. */
const optionalFrom = new Map([
  ['timing', 'sliders'],
  ['one-at-a-time', 'hidden-change'],
])

/** A lesson without its optional end. */
export function requiredPart(name: string, lesson: Lesson): Lesson {
  const end = lesson.steps.findIndex((step) => step.name === optionalFrom.get(name))
  return end < 0 ? lesson : { ...lesson, steps: lesson.steps.slice(0, end) }
}

export function nameOfFile(path: string): string {
  return path.replaceAll(/^.*\/\d*-?|\.raft$/gu, '')
}

/** Where the course goes on, and the label of the button that leads there. */
interface NextLesson {
  readonly name: string
  readonly label: string
}

const nextLabels = { Lesson: 'Next lesson', Puzzle: 'Next: a puzzle', 'Break it': 'Next: break it' }

/** What a learner is told to expect. The file's folder decides. */
export function kindOf(name: string): keyof typeof nextLabels {
  const folder = paths.get(name)?.split('/')[1]
  return folder === 'puzzles' ? 'Puzzle' : folder === 'break-it' ? 'Break it' : 'Lesson'
}

export function lessonAfter(name: string): NextLesson | undefined {
  const practice = practiceOf(name)
  if (practice !== null)
    return {
      name: practiceName({ ...practice, seed: practice.seed + 1 }),
      label: 'Another question',
    }
  if (name.startsWith('what-if-')) return { name: 'test', label: 'Back to the test' }
  if (name === shortLesson) return { name: 'one-server', label: 'Start the course' }
  const chapter = chapterOf(name)
  if (chapter === undefined) return undefined
  const row = chapter.extras.includes(name) ? chapter.extras : chapter.files
  const next = row[row.indexOf(name) + 1]
  if (next !== undefined) return { name: next, label: nextLabels[kindOf(next)] }
  return chapterAfter(name)
}

/** The chapter's next kind of practice, the next chapter, or the test that ends the core. Practice has no end, so this is the way on from it. */
export function chapterAfter(name: string): NextLesson | undefined {
  const chapter = chapterOf(name)
  const current = practiceOf(name)?.kind
  const kind = chapter?.practice[current === undefined ? 0 : chapter.practice.indexOf(current) + 1]
  if (kind !== undefined) return { name: practiceName({ kind, seed: 1 }), label: 'Next: practice' }
  const next = chapter && outline[outline.indexOf(chapter) + 1]
  if (chapter?.isCore === true && next?.isCore !== true)
    return { name: 'test', label: 'Next: the test' }
  const first = next?.files[0]
  return first === undefined ? undefined : { name: first, label: 'Next chapter' }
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
  if (paths.has(name)) parsed.set(text, lesson)
  if ('steps' in lesson) return lesson
  throw new Error(
    `${name}: ${lesson.map(({ line, sentence }) => `${line}: ${sentence}`).join(' ')}`,
  )
}

function chapterOf(name: string): ChapterOutline | undefined {
  const kind = practiceOf(name)?.kind
  return outline.find(
    ({ files, extras, practice }) =>
      practice.some((each) => each === kind) || [...files, ...extras].includes(name),
  )
}

function namesIn(list: string): readonly string[] {
  return list.split(' ')
}
