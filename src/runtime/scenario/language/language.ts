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

/** The language as a Markdown document. The section about conditions is written in the document itself. */
export function languageDocument(): string {
  return [
    '# The scenario language',
    'This page describes every kind of line that a scenario can have. The `raft` examples of all sections, read from top to bottom, form one scenario, so each example continues where the one before it ended.',
    ...language.flatMap(sectionText),
  ]
    .join('\n\n')
    .replace(rulesPage, '[Options and rules](options-and-rules.md)')
    .concat('\n')
}

/** The document has a link in its place. The page's help can't show one. */
const rulesPage = '“Options and rules”'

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
    'A scenario begins by naming its servers with `cluster` and `spare`. A `node` line then gives one server its initial state. Unless that line says otherwise, the server is a running follower with no vote, no snapshot and `commit=0`. A server without a `node` line starts with an empty log, in term 0.',
    'If a `node` line has a `log`, a `vote` or `role=leader`, but no `term`, its server gets the highest term that appears in any `node` line.',
    'The line `ready` ends the description of the initial state. Each server then applies its entries up to the index given as `commit`. If a server has `role=leader`, it already knows how far the logs of the others match its own, and the followers in its term behave as if they had just received a heartbeat from it. Without `node` lines, `ready` can be left out.',
    'A log is written as the terms of its entries: `log=1,1,2` has two entries of term 1 and one of term 2. To give an entry a command, write `2:x~3`, which is an entry of term 2 that sets the key x to 3. An entry without a command is drawn with only its term, as in the paper’s figures. Two such entries on different servers count as the same entry if their index and term are equal.',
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
    'A `run` line lets the servers run by themselves for the given time: timers fire and messages arrive when they are due. If you have set `opt disk=hand`, writes to a disk wait for a `complete` line even then. Timeouts and delays are drawn from the number in the `seed` line, so the same seed always gives the same run.',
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
    'The lines `deliver`, `drop`, `dup`, `hold` and `release` act on all messages that match a pattern. The pattern begins with the type of message: `AE` for AppendEntries, `RV|RVR` for RequestVote or its answer, or `*` for any type. A link may follow: `S1>S2,S3` means from S1 to S2 or S3, and `*>S1` from any server to S1. Without a link, all links match. Add `nth=2` to select only the second matching message. A line acts only on messages that were sent before that line. So if you deliver a request, its answer stays in the queue, even if the answer matches the pattern too.',
    'A message is lost if, at the moment of its delivery, its link is cut or its receiver is down. A message stays in the queue while its receiver is frozen (suspended by a `freeze` line), or while the receiver waits for a write to its disk to finish.',
    '`hold` takes messages out of the queue, so that no line delivers them until `release` puts them back. `drop` and `dup` act on such held messages only if nothing in the queue matches. Released messages, and the copies that `dup` makes, go to the end of the queue.',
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
    'A line such as `put c1.a x=4 @S2` sends a client’s request to the server after the `@`. The word after the keyword, here `c1.a`, is a name that you choose for the request, so that an `expect` line can check its result. The part before the dot, `c1`, names the client. If the name has no dot, the whole name is also the client’s name.',
    'Each client numbers its requests 1, 2, 3 and so on, and the servers recognise a retry by this serial number. To send a retry, repeat the request with `seq=` and the number of the original.',
    'The servers remember a client’s serial numbers and results in a session. Normally, a client has a session from the start. But if the first line that names a client is a `register` line, that client has no session before that line. When a `register` line opens a session, the servers close the least recently used sessions until at most 512 are left, or as many as that line’s `limit=` says. A client without a session gets the result `fail:expired` until it registers again.',
    'Keys and values are written without quotation marks and can’t contain spaces or `#`. A key can’t contain `=`, `~`, `,` or `@`. `nil` means “no value”, and can’t be stored. For example, `cas D x=nil 7 @S2` (compare and set) sets x to 7 only if x has no value.',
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
    'After `opt disk=hand`, each write of a server to its disk waits for a `complete` line. If the server crashes before that line, the write is lost. Messages that a server sent before its crash stay in flight.',
    'A `crash` line can also damage the disk. For example, `crash S1 tear` leaves only half of the last write there. If that write had log entries or a snapshot, the server discards the half-written data when it restarts. If the write had only the term and the vote, the server refuses to start, because it can no longer read them.',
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
    'A leader refuses a membership change until it has committed both the previous change and an entry of its own term. The lines `conf` and `joint` name a server and then a list of servers, and ask that server to make the list the new voters. The lines `add`, `promote`, `demote` and `remove` name only the server whose membership changes, and send the request to the leader of the latest term. A learner is a server that gets the log but doesn’t vote.',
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
    'A lesson is a series of steps, each with a text and a picture of the cluster. Each `say` line gives the text of one step. The step’s picture is an animation of the lines between the previous `say` line and this one. In the text, `{S1.term}` is replaced by the term that S1 has after those lines. The braces can hold any name that can stand left of the `=` in an `expect` line, such as `leader` or `S1.kv.x`.',
    'A step has at most one question: with `ask`, the learner chooses one answer; with `pick`, the learner marks all right answers; and with `order`, the learner puts the answers in order. The answers follow the question as `right` and `wrong` lines, and `ask` and `order` need at least one `right` line. The learner sees the answers shuffled, unless they differ only in a number, such as “2 servers” and “3 servers”. An answer is a text, a log, or something to click in the picture: a server, a link, an entry or a message in flight.',
    'Write the lines `step`, `look`, `show`, `hide` and `label` after the `say` line of the step that they are about. `step` gives the step a name that you can use in a web address, and `look` says which server, link, entry or message the step is about. `show` and `hide` switch parts of the picture on and off. They may also stand before the first `say` line, and then apply from the start of the lesson.',
    'A `label` line marks links in the picture as losing, duplicating or delaying messages. `label servers` marks all links between servers, `label clients` the links to clients, and `label S1>S2` one direction of one link. Only the picture changes: to really lose or duplicate messages, add `drop` and `dup` lines. To remove the marks, repeat the line without `loss`, `dup` and `delay`.',
    'A `suppose` line illustrates the paper’s argument (Figure 9) that a new leader has every committed entry. You name a server that is supposed to become leader, the servers that vote for it, and an entry. The picture shows two groups: those voters, and the servers that store the entry. If the picture shows the logs, it also compares the supposed leader’s log with that of a server that is in both groups. The playground doesn’t check whether that leader could really be elected.',
    'The picture is made of the parts that are listed at the end of this section. A lesson that has no `show`, `hide`, `step`, `skip` or `pick` line gets some parts automatically. It gets `tally` if it has several servers, and `indexes` if a text mentions nextIndex or matchIndex. It gets `history` if it is not a puzzle, has at most three servers in its `cluster` line, and has a client that reads or that retries a write. A lesson that doesn’t get `history` gets `futures` if one of its `say` lines has the words “random futures”, and the `look` line of its first step names an entry. As soon as a lesson has a `show`, `hide`, `step`, `skip` or `pick` line, it gets none of these four parts automatically, so name the parts that you want in a `show` line.',
    `These parts of the picture are drawn unless you hide them: ${list([...usualParts])}. Every other part is drawn only after a \`show\` line names it.`,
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
    'A lesson with a `goal` line is a puzzle. The learner starts from the cluster as it is at the first `say` line, and chooses what happens next. The lines after that `say` line are your solution. The text of the last `say` line is shown when the learner reaches the goal.',
    'The goal is a condition on the cluster, such as `S2.role == leader`. The goal can also be to break one of the five properties in the paper’s Figure 3, as in `violated(ElectionSafety)`. The command `raft-playground run` reports a failure if the goal is not true at the end of your solution, or if it is already true earlier.',
    '`par` says how many moves your solution takes, and `moves` limits how many the learner may make. A timeout, a crash, a restart, a client’s command or cutting a link is one move. Several deliveries of messages in a row count together as one move, and so do several drops in a row.',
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
    'A `mark` line saves the whole state of the run under a name, including the options and the clients’ requests. A `fork` line returns to the state with that name, and the following lines form a new branch. You can fork from the same mark as often as you like.',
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
    'A scenario can contain the recording of a run, so that a lesson can show moments of that run. The recording is compressed text in one or more `recording` lines, which the playground writes when it makes a lesson from your run. These lines may stand anywhere after the `cluster` line.',
    'A line such as `event 5` puts the cluster into the state after event 5 of the recorded run, with that run’s servers, options and clients. If the scenario is a lesson, the learner sees an animation of all events from the previous `event` line up to this one. List the recorded run’s servers in the scenario’s `cluster` and `spare` lines too, because lines such as `expect` accept only servers that are listed there.',
    'After an `event` line, you can go on with ordinary lines, such as `crash S1`. They act on the state after that event, with time paused. If such a line sends a request from a client that the recorded run doesn’t have, open a session for that client with a `register` line first. The next `event` line discards your changes and returns to the recording.',
    'You can paste several lessons with recordings into one file. The position of an `event` line then decides which recording it refers to. So either put every recording below its own `event` lines, or put every recording above its own `event` lines. A further `cluster` line begins another lesson with its own servers. If one lesson uses several recordings, the event numbers must never decrease among the `event` lines of one recording.',
    'The lesson editor and the command `raft-playground run` report an error if it is unclear which recording an `event` line belongs to. They also report an error if a lesson has `event` lines and a leftover recording, to which none of those lines belongs. Despite these errors, a link to the lesson still opens, with a notice, if all its `event` lines belong to the same recording.',
    'A lesson still works after a mail program has wrapped or quoted its lines. Line breaks are ignored inside a recording and inside a text in straight quotation marks, and a `>` at the beginning of a line is ignored too.',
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
  sticky: 'a server that has just heard from its leader ignores requests for votes',
  backtrack:
    'how far the leader lowers nextIndex when a follower refuses AppendEntries: `naive` by one entry, `fast` by all entries of a term',
  commitRule:
    'with `paper`, a leader commits by counting copies only for entries of its own term, as §5.4.2 demands; with `naive`, for any entry',
  sessions: 'a request is executed once, even if it is in the log several times',
  singleFix: 'a leader commits an entry of its own term before it changes the voters',
  truncateAlways:
    'a follower that accepts an AppendEntries deletes all its entries after prevLogIndex before it appends the new ones, even without a conflict',
  flow: 'flow control: the leader remembers what it has sent to each follower, and limits how many AppendEntries to that follower may be unanswered',
  maxInflight:
    'the most AppendEntries to one follower that may be unanswered at a time, if `flow` is on',
  maxEntries: 'the most entries in one AppendEntries, if `flow` is on; `none` means no limit',
  forward:
    'if a follower gets a read that has `mode=readindex` or `mode=lease`, it asks the leader for the commit index, and then answers the client itself',
  tail: 'how many of the entries that a new snapshot covers stay in the log, for followers that are slightly behind',
  disk: 'with `auto`, a server’s writes to its disk finish at once; with `hand`, each waits for a `complete` line',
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
    'An `opt` line sets options, as in `opt noop=true backtrack=fast`. The list at the end of this section explains the common options, each with its default in parentheses. Several of these defaults differ from those of a new cluster in the sandbox. Four names in the list, `commitRule`, `sessions`, `singleFix` and `truncateAlways`, stand for rules that Raft needs, so changing them can make Raft unsafe.',
    `An \`opt\` line can also set the other options of the sandbox’s settings: ${list(otherOptions)}. By default, election timeouts are 150 to 300 ms, heartbeats come every 50 ms, and reads go through the log. \`checkQuorum\` and \`safeLeases\` are off, sizes have no limit, and servers take no snapshots by themselves. Write times in milliseconds. In place of an option’s name, you can write the label that the option has in the settings: \`opt Check quorum=on\`.`,
    `Each rule of Raft can be switched off by its name: \`opt oneVotePerTerm=false\`. All rules are on by default, and the manual’s page ${rulesPage} explains each of them. The rules are ${list(Object.keys(allRules))}.`,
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
    PVR: 'the answer to PreVote',
    RV: 'RequestVote',
    RVR: 'the answer to RequestVote',
    AE: 'AppendEntries',
    AER: 'the answer to AppendEntries',
    IS: 'InstallSnapshot',
    ISR: 'the answer to InstallSnapshot',
    TN: 'TimeoutNow, with which a leader tells its chosen successor to start an election at once',
    RI: 'ReadIndex, with which a follower asks the leader how far it must apply the log before it answers a read',
    RIR: 'the answer to ReadIndex',
  }),
}

export const expectations: LanguageSection = {
  title: 'Expectations',
  says: [
    'An `expect` line has one or more checks of the form `KEY=VALUE`, such as `S1.term=2`. In place of `=`, write `!=` to accept any other value, or `<`, `<=`, `>` or `>=` to compare numbers. The value `-` means none, as in `S1.vote=-`. A list is compared as a whole. So if S1 and S2 both lead, `leader` is the list `S1,S2`, and `leader!=S1` holds.',
    'A crashed server has no key-value store, commit index or other state in memory, so checks of these fail, even with `!=`. For example, `S1.kv.x=nil`, which you can also write as `S1.kv.x=-`, holds if S1 is running and has no value for x, but fails while S1 is down. The term, vote, log and snapshot of a crashed server are read from its disk, including any damage that the `crash` line did. The exception is `crash S1 tear`: after that line, checks of S1’s term, vote, log and snapshot fail until S1 restarts.',
    'Some keys of a server don’t always have a value: `leader`, `next`, `match`, `pr`, `infl`, `lease` and `timeout`, which the list below explains. For these keys, a check with `=-` holds whenever the server has no such value, even if the server is down. For example, `S2.next.S1=-` holds if S2 is a follower. Any other check of these keys fails while the server has no such value, even one with `!=`. The exception is `leader` on a running server: `S1.leader!=S2` holds if S1 knows no leader. A server that has not voted has `vote=-`.',
    `The key \`violation\` lists which invariants of the paper’s Figure 3 have been broken: ${list(invariantNames)}. The key \`broken\` does the same for the playground’s other invariants: ${list(otherCheckerNames)}. \`VoteOnce\` is the safety rule that the screen calls Terms and Votes. The playground checks one more invariant, Monotonic Indexes: a running server’s commitIndex and lastApplied never decrease. If Monotonic Indexes breaks, \`violation\` lists \`StateMachineSafety\`.`,
    `The result of a failed request is \`fail:\` and one of these reasons: ${list(failureReasons)}. \`mismatch\` means that a \`cas\` found another value than it expected, \`forgotten\` that the servers no longer have the result of a retried request, and \`expired\` that the client has no session.`,
    'The list after the example has every key, each with a sample value. In the keys that begin with a server’s name, “it” is that server. The names after “also” are other spellings: `S1.state` is the same as `S1.role`.',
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
    'A leader sends AppendEntries when it is elected, when it appends an entry, when a follower has refused AppendEntries or confirmed a snapshot, when a read with `mode=readindex` arrives, and at an `hb` line. A leader sends nothing just because its commit index has risen: followers learn the new index from the next AppendEntries.',
    'If the option `flow` is off, each AppendEntries has all entries from the follower’s nextIndex on, even those that were sent before. If `flow` is on and the logs are known to match, the leader raises nextIndex as soon as it sends entries, without waiting for the answer.',
    'For 150 ms (the shortest election timeout) after a server has received AppendEntries or InstallSnapshot from the leader of its current term, it refuses pre-votes. With the option `sticky`, it also ignores RequestVote during that time. A server that restarts during those 150 ms no longer refuses or ignores these requests, unless both `sticky` and `safeLeases` are on: then a server refuses its vote for 150 ms after every restart. A restart also resets the server’s commit index to the last index in its snapshot, or to 0 if it has none.',
    'If a client’s request goes to a server that doesn’t lead, the result is `redirect:S2` if that server takes S2 for the leader, or `redirect:?` if it knows no leader. A server that is down doesn’t answer. If a leader steps down or crashes, the writes that it has not answered keep the result `pending` for ever, and the reads that it has not answered fail with `lost-leadership`. While a leader is handing over its leadership, new writes fail with `transferring`.',
    'A leader’s lease is the time in which it answers reads with `mode=lease` without asking the other servers. The lease lasts for 150 ms from the moment when the leader sent the latest round of heartbeats that a majority has answered.',
  ],
  lines: [],
  words: [],
}

const spellings: LanguageSection = {
  title: 'Other ways to write it',
  says: [
    'Upper and lower case matter only in the keys and values of the store, in quoted texts, and in the names that you give to requests and marks. The lines of backticks around a Markdown code block are ignored, and so are invisible characters, so you can paste a scenario from a web page or a chat.',
    'Keys and values are taken as they are written: `put A x="1" @S1` stores the quotation marks.',
    `Some keywords have a second name. In this list, the usual keyword is in parentheses: ${Object.entries(
      keywordAliases,
    )
      .map(([alias, keyword]) => `\`${alias}\` (${keyword})`)
      .join(', ')}.`,
  ],
  lines: [],
  words: wordsOf({
    'cluster S1, S2, S3':
      'you may put commas between words, a colon after the keyword, and a semicolon at the end of a line',
    'expect S1.term == 2 and leader = S1':
      'you may put spaces around operators and `and` between checks, and write `==`, `≠`, `≤` and `≥`',
    'cut S1 -> S2':
      '`->` and `→` mean the same as `>`; `cut` and `heal` also take `S1 <-> S2` for both directions',
    'deliver RequestVote reply':
      'messages and invariants may be written with the names that the screen shows, here in place of `RVR`',
    'wait 1.5 s': 'a time may have the unit `ms` or `s`',
    'opt noop=on': '`on` and `yes` mean `true`; `off` and `no` mean `false`',
    'node S1 currentTerm=2 log=[1, 2]':
      'a server’s variables may have the names that they have in the paper’s Figure 2, and a list may be in brackets',
    'say “Hello.” // a comment':
      'a text may be in curly or single quotation marks, and a comment may begin with `//`',
  }),
}

export const language: readonly LanguageSection[] = [
  {
    title: 'A file',
    says: [
      'A scenario is a text file, `NAME.raft`. Each line has a keyword and its arguments, separated by spaces. `#` starts a comment.',
      'Except during a `run` line, time is paused, and only the lines make things happen. The messages that a line causes stay in flight until a later line delivers them. So a file has the same result wherever it runs: on the real servers in the browser, or on the simulated servers of the command `raft-playground run`.',
      'Playing a scenario starts a new run. An `expect` line says what should be true at its place in the file. If that is not true, the failure is reported, and the scenario continues with the next line.',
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
      'The syntax of the whole file is checked before its first line runs. Each mistake is reported with its line and column. The lesson editor also plays all steps of a lesson, and lists the lines that fail when they run.',
      'If a line can’t be carried out, such as a `deliver` line that matches no message, the scenario stops there and reports the reason. In three cases, the scenario continues instead. The first is a membership change that the leader refuses, which you can check with `expect conf=`. The second is a `hold` line that matches no message. The third is a line that fires a timer that isn’t running, such as `timeout` for a server that is down, or `hb` for a follower.',
      'A file has at most 256 KiB and 5,000 lines, and a line has at most 2,000 characters. There are at most nine servers, `S1` to `S9`.',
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
    'S1.rejects=0': 'how many AppendEntries it has refused because its log didn’t match',
    'leader=S1': 'all servers that lead now, in any term; or `none`',
    'inflight=0':
      'how many messages wait to be delivered; `inflight.AE=2` counts only AppendEntries, and `inflight.RV|RVR.S1>S2=0` only those two types from S1 to S2',
    'op.A=ok:3':
      'the result of the request named A: `ok` for any success, `ok:VALUE` for one with that value, `redirect:S2` if the server named S2 as the leader, `redirect:?` if it knew no leader, `fail:REASON`, or `pending` without an answer',
    'conf=ok': `the answer to the last request for a membership change: \`ok\` if it was accepted, or else one of ${list(changeOutcomes.slice(1))}`,
    'transfer=ok': `the answer to the last \`transfer\` line: \`ok\` if the leader began to hand over, or else one of ${list(transferOutcomes.slice(1))}. If a transfer is refused and no \`expect\` line checks for that, the scenario stops there`,
    'violation=none': 'the invariants of Figure 3 that were violated so far',
    'broken=none':
      'the invariants outside Figure 3, such as `Durability`, that were violated so far',
    'lin=true':
      'whether the answers to clients are linearizable; `unknown` if the check took too long and gave up',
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
