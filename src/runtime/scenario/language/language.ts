import { allRules, optionList } from '../../../core/raft/index'
import {
  clusterFields,
  serverFieldNames,
  serverFields,
  type FieldKind,
} from '../../../core/world/predicate/state-fields'
import { picturePartWords } from './picture-part-words'
import { picturePartNames, usualParts } from './picture-parts'
import {
  changeOutcomes,
  failureReasons,
  invariantNames,
  otherCheckerNames,
  transferOutcomes,
} from './expectation'
import { keywordAliases } from './normalize'
import { defaultScenarioOptions, optionAliases, optionKeys } from './options'
import type { MessageCode } from './pattern'

/**
 * The language reference for people who write scenarios. The document `scenarios.md` and the page's
 * help are both made from it. In sentences, text between backticks is scenario language. The
 * example lines of all sections together are one scenario, which a test runs.
 */
export interface LanguageSection {
  readonly title: string
  readonly says: readonly string[]
  readonly lines: readonly LanguageLine[]
  readonly words: readonly LanguageWord[]
}

/** An example, and what it does. */
interface LanguageLine {
  readonly line: string
  readonly does: string
}

/** A word that can appear in a line, and what it means. */
interface LanguageWord {
  readonly word: string
  readonly means: string
}

/** The language as a Markdown document. */
export function languageDocument(): string {
  return [
    '# The scenario language',
    'Except for its last section, this page is generated from `language.ts`. Its examples form one scenario.',
    ...language.flatMap(sectionText),
  ]
    .join('\n\n')
    .concat('\n')
}

/** The column of comments in a block of examples, if the lines leave room. */
const commentColumn = 36

function sectionText({ title, says, lines, words }: LanguageSection): readonly string[] {
  const examples = lines.map(({ line, does }) => `${line.padEnd(commentColumn)} # ${does}`)
  return [
    `## ${title}`,
    ...says,
    ...(examples.length > 0 ? [['```raft', ...examples, '```'].join('\n')] : []),
    ...(words.length > 0
      ? [words.map(({ word, means }) => `- \`${word}\`: ${means}`).join('\n')]
      : []),
  ]
}

/** The statements of the language by topic, each with an example. */
const beginning: LanguageSection = {
  title: 'The initial state',
  says: [
    'The servers come first. A server without a `node` line starts empty. A line that has a log, a vote or a leader, but no `term`, gets the highest term of all `node` lines. An entry without a command shows only its term. The line `ready` ends the initial state. The servers then apply their committed entries. If there is a leader, it knows the logs of the others, and they behave as if they had just heard from it. Without `node` lines, `ready` can be left out.',
    'A log is written as the terms of its entries. `2:x~3` is an entry of term 2 with the command put x=3. Two entries without a command are equal if their index and term are equal.',
  ],
  lines: [
    { line: 'cluster S1 S2 S3', does: 'the voters' },
    { line: 'spare S4', does: 'runs as well, but is in no configuration' },
    { line: 'opt noop=false disk=auto', does: 'options, which can be changed later' },
    { line: 'seed 7', does: 'decides the timeouts and delays of run' },
    {
      line: 'node S1 role=leader term=2 vote=S1 log=1,2:x~3 commit=2',
      does: 'the initial state of S1',
    },
    {
      line: 'node S2 term=2 vote=S1 log=1,2:x~3 commit=1 snapshot=1',
      does: 'vote=- means no vote; a snapshot replaces the first entry',
    },
    {
      line: 'node S3 term=1 log=1 conf=S1,S2,S3 down=true',
      does: 'the voters it knows; it is not running',
    },
    { line: 'ready', does: 'the initial state is complete' },
  ],
  words: [],
}

const time: LanguageSection = {
  title: 'Timers and time',
  says: [
    '`run` lets the servers run by themselves: timers fire and messages arrive when they are due. With `disk=hand`, writes still wait. The same `seed` always gives the same run.',
  ],
  lines: [
    { line: 'hb S1', does: 'the leader sends AppendEntries to all' },
    { line: 'run 0.1s', does: 'up to 10 seconds; needs a seed' },
    { line: 'wait 150', does: 'milliseconds pass, and no timer fires' },
    { line: 'clock S4 rate=0.5', does: 'S4’s clock runs at half speed; 0.1 to 10' },
    { line: 'timeout S2', does: 'its election timer fires; several servers fire in order' },
    { line: 'checkquorum S1', does: 'the leader checks whether it hears from a majority' },
  ],
  words: [],
}

const network: LanguageSection = {
  title: 'Messages and links',
  says: [
    'Messages between servers wait in one queue, oldest first, until a line delivers them. Clients’ requests and their answers arrive at once.',
    'A line selects messages by type (`AE`, `RV|RVR`, or `*` for any), then by link (`S1>S2,S3`, `*>S1`; any if left out). `nth=2` selects only the second match. A line selects only from the messages that exist when it begins, and not from the answers that it causes.',
    'A message is lost if its link is cut or its receiver is down when it is delivered. It waits while its receiver is frozen or waits for its disk. `drop` and `dup` take held messages if nothing in the queue matches. Released and copied messages go to the end of the queue.',
  ],
  lines: [
    { line: 'deliver RV S2>S1', does: 'it arrives, and S1’s answer is in flight' },
    { line: 'hold AE *>S3', does: 'holds these messages' },
    { line: 'dup RV|RVR S2>S3 nth=1', does: 'copies the first match' },
    { line: 'drop RV S2>S3 nth=2', does: 'the second match is lost' },
    { line: 'release AE S1>S3', does: 'puts held messages back; by default all' },
    { line: 'cut S1>S2,S3 S2>S1', does: 'cuts these links, each in one direction' },
    { line: 'heal S1>S3', does: 'repairs this link' },
    { line: 'part S1,S3|S2', does: 'splits the network into sides; replaces all other cuts' },
    { line: 'heal', does: 'repairs all links' },
    { line: 'settle', does: 'delivers the oldest message until none can arrive' },
  ],
  words: [],
}

const clients: LanguageSection = {
  title: 'Clients',
  says: [
    'Each request has a name and goes to the server after `@`. The part of the name before a dot is the client. Serial numbers count up by themselves; `seq=` sets one, to send the same request again.',
    'A client has a session from the start, unless its first line is `register`. The servers keep the 512 sessions that were used last. A client without a session gets `fail:expired` until it registers again.',
    'Keys and values are written without quotation marks and can’t contain spaces or `#`. A key can’t contain `=`, `~`, `,` or `@`. `nil` means that there is no value.',
  ],
  lines: [
    { line: 'put c1.a x=4 @S2', does: 'x becomes 4' },
    { line: 'append c1.b x=2 @S2', does: 'x becomes 42' },
    { line: 'incr c1.c n @S2', does: 'adds 1 to n; n=5 adds 5' },
    { line: 'incr c1.again n @S2 seq=3', does: 'a retry, so n does not change' },
    { line: 'cas D x=42 7 @S2', does: 'if x is 42, it becomes 7; x=nil: if it has no value' },
    { line: 'del E n @S2', does: 'deletes n' },
    { line: 'exists H n @S2', does: 'asks whether n has a value: true or false' },
    { line: 'settle', does: 'all of this is committed' },

    { line: 'get F x @S2', does: 'a read, through the log' },
    {
      line: 'get G x @S2 mode=readindex',
      does: 'confirmed by a round of messages; or lease, local, log',
    },
    { line: 'settle', does: 'both are answered' },
    { line: 'register c2 @S2 limit=1', does: 'opens a session for c2 and closes all others' },
    { line: 'settle', does: 'the session is open' },
  ],
  words: [],
}

const aroundServers: LanguageSection = {
  title: 'Servers and disks',
  says: [
    'A server that crashes loses the writes that wait for `complete`. Messages that it has sent stay in flight. If a server restarts and finds only half of a write on its disk, it discards that write. If it may already have confirmed that write, it refuses to start.',
  ],
  lines: [
    { line: 'restart S3', does: 'starts with what is on its disk' },
    { line: 'crash S1', does: 'stops at once' },
    { line: 'crash S3 lose=1 losevote', does: 'its disk loses the last entry and the vote' },
    { line: 'restart S3', does: 'comes back without them' },
    { line: 'crash S4 erase', does: 'empties its disk; tear: half of the last write is missing' },
    { line: 'restart S4', does: 'knows nothing' },
    { line: 'disk S3 full', does: 'the next write fails, and S3 crashes' },
    { line: 'disk S3 ok', does: 'it has room again, as after a restart' },
    { line: 'freeze S3', does: 'S3 does nothing, and messages to it wait' },
    { line: 'thaw S3', does: 'S3 continues' },
    { line: 'snapshot S2', does: 'replaces the entries it has applied by a snapshot' },
    { line: 'opt disk=hand', does: 'from here on, writes wait for complete' },
    { line: 'restart S1', does: 'runs again' },
    { line: 'timeout S1', does: 'it votes for itself but can’t ask the others yet' },
    { line: 'complete S1', does: 'its vote is on the disk, so it asks' },
    { line: 'opt disk=auto', does: 'completes waiting writes, and later ones at once' },
    { line: 'settle', does: 'S1 leads' },
  ],
  words: [],
}

const members: LanguageSection = {
  title: 'Leadership and members',
  says: [
    'A leader refuses a membership change until it has committed the previous one, and an entry of its own term. `conf` and `joint` ask the server that they name. `add`, `promote`, `demote` and `remove` ask the leader of the latest term.',
  ],
  lines: [
    { line: 'put c2.a y=1 @S1', does: 'an entry of its own term' },
    { line: 'settle', does: 'it is committed, so S1 may change the voters' },
    { line: 'conf S1 S1,S2,S3,S4', does: 'asks S1 to change the voters by one server' },
    { line: 'settle', does: 'it is committed' },

    { line: 'joint S1 S1,S2,S3', does: 'any change, by joint consensus' },
    { line: 'settle', does: 'S1 ends the joint phase by itself' },
    {
      line: 'add S5 as=learner',
      does: 'starts a new server as a learner',
    },
    { line: 'settle', does: 'it has the log' },
    { line: 'promote S5', does: 'makes it a voter; add S5 alone does so once it has the log' },
    { line: 'settle', does: 'it can vote' },

    { line: 'demote S5', does: 'makes it a learner; also a server that is no member' },
    { line: 'settle', does: 'it can’t vote any more' },

    { line: 'remove S5', does: 'removes it from the cluster' },
    { line: 'settle', does: 'S5 still runs, but no longer counts' },
    { line: 'transfer S1>S2', does: 'hands over leadership once S2 has the log' },
    { line: 'abort S1', does: 'S1 gives up the transfer' },
    { line: 'settle', does: 'S2 had been told already, so it leads' },
    {
      line: 'setconf S3 S1,S2,S3,S4',
      does: 'unsafe: replaces S3’s initial configuration',
    },
  ],
  words: [],
}

const lessons: LanguageSection = {
  title: 'Lessons',
  says: [
    'The lines between two `say` lines are one step of a lesson. In a text, `{S1.term}` or any other key of `expect` stands for its value at that moment.',
    'A step has at most one question. Its answers follow it, and `ask` and `order` need at least one `right` answer. The page shuffles the answers, unless they differ only in a number. An answer is a text, a log, or something to click: a server, a link, an entry or a message in flight.',
    '`step`, `look`, `show`, `hide` and `label` stand after the `say` line of their step. Before the first `say`, `show` and `hide` count from the start.',
    '`label` draws links as faulty: those between `servers`, those to `clients`, or one direction, S1>S2. Only the picture changes, so add `drop` and `dup` lines. A `label` without settings ends it.',
    '`suppose` draws Figure 9: the servers that store an entry, and the voters of a supposed leader. With the part `logs`, it compares that leader’s log with that of a server in both groups. The page doesn’t check whether that leader could really be elected.',
    'A lesson without any `show`, `hide`, `step`, `skip` or `pick` line shows the part `tally` automatically, and also `indexes`, `history` or `futures` if its content calls for them. Once you add such a line, `show` the parts that you want to keep.',
    `These parts of the picture are drawn unless you hide them: ${list([...usualParts])}. The others need \`show\`.`,
  ],
  lines: [
    { line: 'title "After the crash"', does: 'the name of the lesson' },
    { line: 'about "Who leads next?"', does: 'one sentence for the list of lessons' },
    {
      line: 'source "§5.2"',
      does: 'a § or an address at its end becomes a link',
    },
    { line: 'level 1', does: '1 for beginners, to 5' },
    { line: 'minutes 3', does: 'how long it takes' },
    { line: 'pace 2', does: 'each step reaches its picture within so many seconds' },
    { line: 'section "A new leader"', does: 'names the following steps in the progress bar' },
    { line: 'say "S2 is in term {S2.term}."', does: 'one or two sentences for the learner' },
    { line: 'step who-leads was=4,5', does: 'its name in addresses, and its earlier numbers' },
    { line: 'show copies fields', does: 'draws these parts, from this step on' },
    { line: 'hide terms roles', does: 'leaves these parts out' },
    {
      line: 'code "- save()"',
      does: 'a line of code below the text; - marks it as removed, + as added',
    },
    {
      line: 'label servers loss=25 dup=10 delay=40-120',
      does: 'marks links: in percent, and in ms',
    },
    { line: 'look S2', does: 'the step’s subject; or S1>S2, S1.log[2], or a message, RV S1>S2' },
    { line: 'ask "Which server leads?"', does: 'a question' },
    { line: 'right S2 "It has a majority."', does: 'the right answer, and why' },
    { line: 'wrong "None" "Two are enough."', does: 'a wrong one, and why' },
    { line: 'wrong log=1,1,2 "It is too short."', does: 'a log, drawn as cells' },
    { line: 'pick "Who has voted?"', does: 'the learner marks all right answers' },
    { line: 'right S1 "It is in this term."', does: 'one of them' },

    {
      line: 'order "How did S2 win?"',
      does: 'the learner puts the right answers in order',
    },
    { line: 'right "It asked." "That is first."', does: 'write them in the right order' },
    { line: 'right "S1 voted." "It was asked."', does: 'the second one' },
    {
      line: 'suppose S3 S2,S3 S1.log[2] log=1,3',
      does: 'a supposed leader, its voters, an entry, and optionally its log',
    },
    {
      line: 'skip "S1 tries, and fails."',
      does: 'the lines since the last say run unseen, and this text tells of them',
    },
  ],
  words: picturePartNames.map((word) => ({ word, means: picturePartWords[word] })),
}

const puzzles: LanguageSection = {
  title: 'Puzzles',
  says: [
    'A lesson with a `goal` line is a puzzle. The learner gets the picture of the first `say` line and chooses what happens. The lines after it are a solution, and the last `say` line is shown at the goal.',
    'The goal is a condition, as for breakpoints, or a broken property of Figure 3, such as `violated(ElectionSafety)`. It must hold at the end of the solution and not before, or `raft-playground run` fails. `par` and `moves` count moves. A timeout, a crash, a restart, a command or a cut is one move, and so is any number of messages that are delivered, or dropped, in a row.',
  ],
  lines: [
    { line: 'goal "Elect S2" S2.role == leader', does: 'what the learner brings about' },
    {
      line: 'lost "S2 is in term 2." S2.term > 1',
      does: 'when and why the goal can’t be reached any more',
    },
    { line: 'hint "Who times out first?"', does: 'help on request; several are shown one by one' },
    { line: 'par 2', does: 'the moves of the solution' },
    { line: 'moves 4', does: 'an optional limit on the learner’s moves' },
  ],
  words: [],
}

const branches: LanguageSection = {
  title: 'Branches',
  says: [
    'A mark keeps the whole state of the run, including options and requests. `fork` starts a branch from it, as often as you like.',
  ],
  lines: [
    { line: 'mark before', does: 'names this moment “before”' },
    { line: 'crash S2', does: 'try this' },
    { line: 'fork before', does: 'S2 has not crashed' },
  ],
  words: [],
}

const recordings: LanguageSection = {
  title: 'Recordings',
  says: [
    'A scenario can carry a recorded run. Its `recording` lines may stand anywhere after `cluster`. A lesson can be sent by mail, because line breaks are ignored inside a recording and inside a text in straight quotation marks, and so is a `>` before a line.',
    'To join lessons, put each recording below its own `event` lines, or each above them. A later `cluster` line begins another lesson with its own servers. If one lesson uses several recordings, the `event` lines of each recording must be in ascending order, because a lower number could belong to another recording. If events and recordings don’t fit together, the editor and `run` report an error. A link to such a lesson still opens, with a notice, if all its steps use the same recording.',
    '`event` goes to the state after an event of that run, with the run’s own servers, options and clients. A lesson plays the events since its previous `event` line. Name the run’s servers in `cluster` and `spare`, so that `look` and `expect` know them.',
    'Any other line after an `event` line continues from that event, with time paused. The recording has no sessions for clients that you add, so give each of them a `register` line first. The next `event` line returns to the recording.',
  ],
  lines: [
    {
      line: 'recording Y2ZgLGJkZGRkgABWNgYWZ0O9IvFqpaLU9MziktSiYtfEopxKJauSotLUWgYGmEp1VQZlBg5tAA',
      does: 'a run of one server',
    },
    { line: 'event 5', does: 'S1 has elected itself' },
    { line: 'fork before', does: 'back to the scenario’s own run' },
  ],
  words: [],
}

const describedOptions = {
  noop: 'a leader appends an empty entry when it is elected',
  prevote: 'a server asks whether it would win before it raises its term',
  sticky: 'servers refuse to vote while they hear from a leader',
  backtrack:
    'after a refusal, nextIndex goes back by one entry, `naive`, or by a whole term, `fast`',
  commitRule: 'when a leader commits: as in the paper, or without the rule of §5.4.2, `naive`',
  sessions: 'a request is executed once, even if it is in the log several times',
  singleFix: 'a leader commits an entry of its own term before it changes the voters',
  truncateAlways: 'a follower cuts its log after every AppendEntries, even without a conflict',
  flow: 'flow control: probe, replicate and snapshot states, and a window of messages',
  maxInflight: 'the most messages in the window',
  maxEntries: 'the most entries in a message, if `flow` is on; none: no limit',
  forward: 'followers forward reads to the leader',
  tail: 'the number of applied entries that a snapshot leaves in the log',
  disk: 'writes are complete at once, `auto`, or wait for `complete`, `hand`',
}

const otherOptions = optionList
  .map(([name]) => name)
  .filter((name) => !Object.hasOwn(describedOptions, optionAliases[name] ?? name))

/**
 * The words within lines: options, types of messages, expectations. The compiler checks that none
 * is missing.
 */
export const options: LanguageSection = {
  title: 'Options',
  says: [
    'An `opt` line sets these. The defaults, in parentheses, differ from those of a new cluster in the sandbox. `commitRule`, `sessions`, `singleFix` and `truncateAlways` are short names for rules of Raft, so changing them can make it unsafe.',
    `The page’s other options can be set, too: ${list(otherOptions)}. Unless you set them, election timeouts are 150 to 300 ms, heartbeats come every 50 ms, reads go through the log, switches are off, and sizes have no limit. The labels of the page work as names: \`opt Check quorum=on\`.`,
    `Each safety rule of Raft can be switched off by its name: \`opt oneVotePerTerm=false\`. They are ${list(Object.keys(allRules))}.`,
  ],
  lines: [],
  words: wordsOf(describedOptions).map(withDefault),
}

export const messageNames: LanguageSection = {
  title: 'Types of messages',
  says: [],
  lines: [],
  words: wordsOf<MessageCode>({
    PV: 'PreVote',
    PVR: 'its answer',
    RV: 'RequestVote',
    RVR: 'its answer',
    AE: 'AppendEntries',
    AER: 'its answer',
    IS: 'InstallSnapshot',
    ISR: 'its answer',
    TN: 'TimeoutNow, which hands over leadership',
    RI: 'ReadIndex, which asks the leader up to which entry a read must wait',
    RIR: 'its answer',
  }),
}

export const expectations: LanguageSection = {
  title: 'Expectations',
  says: [
    'An `expect` line checks any number of `KEY=VALUE` words. `!=` means any other value, and `<`, `<=`, `>` and `>=` compare numbers. `-` means none. A list is compared as a whole, so `leader!=S1` holds while S1 and S2 both lead.',
    'An expectation fails, even with `!=`, if its value is not known, such as the store of a crashed server. Term, vote, log and snapshot of a crashed server are those on its disk, after the faults. `S2.next.S1=-` says that S2 has no such value.',
    `The invariants of Figure 3 are ${list(invariantNames)}; the others are ${list(otherCheckerNames)}. A request can fail for these reasons: ${list(failureReasons)}.`,
  ],
  lines: [
    { line: 'expect leader=S2 S2.role=leader S2.term=5', does: 'who leads' },

    { line: 'expect op.F=ok:7 op.c1.again=ok:1 lin=true', does: 'the results of requests' },
    {
      line: 'expect inflight=0 violation=none broken=none',
      does: 'nothing is in flight or broken',
    },
  ],
  words: expectationWords(),
}

const details: LanguageSection = {
  title: 'What servers do by themselves',
  says: [
    'A leader sends AppendEntries when it is elected, with each new entry, after a refusal, after a snapshot has arrived, for a read with `readindex`, and for `hb`. A new commit index alone sends nothing: followers learn it from the next message. Without `flow`, each message has all entries that the follower lacks. With it, nextIndex moves when a message is sent.',
    'For 150 ms after AppendEntries or InstallSnapshot of its own term, a server refuses pre-votes, and with `sticky` it ignores candidates. A restart ends that time, and takes the commit index back to the snapshot.',
    'A server that doesn’t lead answers `redirect:` with the leader that it knows, or `?`, and one that is down doesn’t answer. If a leader steps down or crashes, its waiting writes stay `pending` for ever, and its waiting reads fail with `lost-leadership`. During a transfer of leadership, writes fail with `transferring`. A lease lasts for 150 ms from the start of the latest heartbeat round that a majority answered.',
  ],
  lines: [],
  words: [],
}

const spellings: LanguageSection = {
  title: 'Other ways to write it',
  says: [
    'Letter case matters only in keys, values, texts and the names of requests and marks. Markdown fences and invisible characters are ignored.',
    'Keys and values are taken as they are written: `put A x="1" @S1` stores the quotation marks.',
    `These words work as keywords, too: ${Object.entries(keywordAliases)
      .map(([alias, keyword]) => `\`${alias}\` (${keyword})`)
      .join(', ')}.`,
  ],
  lines: [],
  words: wordsOf({
    'cluster S1, S2, S3': 'commas between words, a colon after the keyword, a semicolon at the end',
    'expect S1.term == 2 and leader = S1': 'spaces around operators; also `≠`, `≤` and `≥`',
    'cut S1 -> S2': 'or `→`; `cut` and `heal` take `S1 <-> S2` for both directions',
    'deliver RequestVote reply': 'the names that the page has for messages and invariants',
    'wait 1.5 s': 'times in `ms` or `s`',
    'opt noop=on': 'or `off`, `yes`, `no`',
    'node S1 currentTerm=2 log=[1, 2]': 'the names of Figure 2, and lists in brackets',
    'say “Hello.” // a comment': 'curly or single quotation marks, and `//` for `#`',
  }),
}

export const language: readonly LanguageSection[] = [
  {
    title: 'A file',
    says: [
      'A scenario is a text file, `NAME.raft`. Each line has a keyword and its arguments, separated by spaces. `#` starts a comment.',
      'Except during a `run` line, time is paused, and only the lines make things happen. The messages that a line causes stay in flight until a later line delivers them. So a file has the same result on simulated and real servers.',
      'A scenario starts a new run. A failed expectation is reported, and the run continues.',
    ],
    lines: [],
    words: [],
  },
  beginning,
  options,
  time,
  network,
  messageNames,
  clients,
  aroundServers,
  members,
  branches,
  recordings,
  lessons,
  puzzles,
  expectations,
  details,
  spellings,
  {
    title: 'Mistakes',
    says: [
      'The whole text is checked before its first line runs. Each mistake is reported with its line and column. The editor of lessons also plays all steps, and lists the lines that fail.',
      'A line that can’t be carried out, as when no message matches, ends the run with the reason. A refused membership change doesn’t end it; check that with `expect conf=`. `hold` may match nothing, and a timer does nothing if its server is down or its role doesn’t have that timer.',
      'A file has at most 256 KiB and 5,000 lines of 2,000 characters. There are at most nine servers, `S1` to `S9`.',
    ],
    lines: [],
    words: [],
  },
]

function expectationWords(): readonly LanguageWord[] {
  const examples: Readonly<Record<FieldKind, string>> = {
    boolean: 'true',
    number: '2',
    millis: '150',
    role: 'leader',
    server: 'S2',
    progress: 'probe',
    text: '3',
    terms: '1,1,2',
    servers: 'S1S2S3',
  }
  const fields = serverFieldNames.map((name) => {
    const { kind, about, aliases, argument } = serverFields[name]
    const path =
      argument === undefined ? name : `${name}.${{ key: 'x', peer: 'S2', index: '2' }[argument]}`
    return {
      word: `S1.${path}=${examples[kind]}`,
      means: aliases ? `${about}; also ${list(aliases)}` : about,
    }
  })
  const ofCluster = Object.entries(clusterFields)
    .filter(([name]) => name !== 'inFlight')
    .map(([name, { kind, about }]) => ({ word: `${name}=${examples[kind]}`, means: about }))
  const ofRun = wordsOf({
    'S1.rejects=0': 'the AppendEntries that it refused because its log didn’t match',
    'leader=S1': 'all servers that lead now, in any term; or `none`',
    'inflight=0':
      'messages in the queue; `inflight.AE=2` of one kind, `inflight.RV|RVR.S1>S2=0` on one link',
    'op.A=ok:3':
      'the result of request A: `ok`, `ok:VALUE`, `redirect:S2`, `redirect:?`, `fail:REASON`, `pending`',
    'conf=ok': `the answer to the last membership change; or ${list(changeOutcomes.slice(1))}`,
    'transfer=ok': `the answer to the last \`transfer\`; or ${list(transferOutcomes.slice(1))}. If a transfer is refused and no line expects that, the scenario ends`,
    'violation=none': 'the invariants of Figure 3 that were violated so far',
    'broken=none': 'the same for the other invariants',
    'lin=true': 'whether the answers to clients are linearizable; `unknown` if the search gave up',
  })
  return [...fields, ...ofRun, ...ofCluster]
}

function wordsOf<W extends string>(words: Readonly<Record<W, string>>): readonly LanguageWord[] {
  return Object.entries<string>(words).map(([word, means]) => ({ word, means }))
}

function withDefault({ word, means }: LanguageWord): LanguageWord {
  const value = optionKeys.get(word)?.get(defaultScenarioOptions)
  return { word, means: `${means} (${value ?? 'none'})` }
}

function list(names: readonly string[]): string {
  return names.map((name) => `\`${name}\``).join(', ')
}
