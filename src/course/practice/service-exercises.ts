import { listed } from '../../core/explain/words'
import { applyCommand, emptyStore, withSessions } from '../../core/kv/store'
import { get } from '../../core/lib/persistent-map'
import { majority, type ServerId } from '../../core/raft/index'
import { askLines, pickLines, type Exercise, type Random } from './exercise'
import {
  changeVoters,
  declareCluster,
  fiveServers,
  forkCluster,
  heartbeat,
  nodeOf,
  read,
  route,
} from './scripted-cluster'
import { serverNames } from '../../core/world/bounds'

interface Increment {
  readonly client: string
  readonly serial: number
  readonly by: number
}

/** Does a command that equals the client's last one count again? In half of the questions it is a retry. */
export function retryExercise(random: Random, variant: number): Exercise {
  const isRetry = variant < 2
  const last = { client: 'A', serial: random.integer(1, 3), by: random.integer(2, 9) }
  const history: readonly Increment[] = [
    { client: 'B', serial: 1, by: random.integer(10, 30) },
    ...[1, 2]
      .filter((serial) => serial < last.serial)
      .map((serial) => ({ ...last, serial, by: random.integer(2, 9) })),
    last,
    ...(variant % 2 === 1 ? [{ client: 'B', serial: 2, by: random.integer(2, 9) }] : []),
  ]
  const asked = { ...last, serial: last.serial + (isRetry ? 0 : 1) }
  const saved = runIncrements(history.slice(0, history.indexOf(last) + 1)).answer
  const before = runIncrements(history).n
  const { n, answer } = runIncrements([...history, asked])
  const raised = before + last.by
  const outcomes = [
    [before, saved],
    [before, saved === before ? raised : before],
    [raised, saved],
    [raised, raised],
  ]
  const words = ([value, told]: readonly number[]) => `n is ${value}, and A gets ${told}`
  const why = isRetry
    ? `The command is a retry, because the session already holds serial number ${asked.serial}. So n stays ${n}, and A gets the saved answer, ${answer}.`
    : `Serial number ${asked.serial} is new, so the command is executed. n becomes ${n}, and A gets the answer ${answer}.`
  const objection = (value: number | undefined) => {
    if (!isRetry)
      return 'The command is not a retry, because its serial number is new. A client may send the same command twice on purpose.'
    return value === n
      ? 'A retry gets the answer that its first attempt got.'
      : 'The command is not executed again, because its serial number shows that it is a retry.'
  }
  const line = ({ client, serial, by }: Increment, name: string) =>
    `incr ${client}.${name} n=${by} @S1 seq=${serial}`
  return {
    opening: [
      'show sessions',
      ...declareCluster(
        serverNames.slice(0, 3).map((_, i) => `term=1 vote=S1${i === 0 ? ' role=leader' : ''}`),
      ).lines,
      ...history.flatMap((each, i) => [line(each, `c${i + 1}`), 'settle']),
      'hb S1',
      'settle',
    ],
    situation: `n is ${before}. Client A’s session holds serial number ${last.serial} and the answer ${saved}, for the command “add ${last.by} to n”.`,
    ask: askLines(
      `A sends “add ${last.by} to n” with serial number ${asked.serial}. What follows?`,
      { text: words([n, answer]), why },
      outcomes
        .filter((each) => words(each) !== words([n, answer]))
        .map((each) => ({ text: words(each), why: objection(each[0]) })),
    ),
    solution: [
      line(asked, 'asked'),
      'deliver AE',
      'say "S1 appends the command and copies it to the followers. The session is checked only when the entry is applied."',
      `look S1.log[${history.length + 1}]`,
      'deliver AER',
      `say "${why}"`,
      'look S1',
    ],
  }
}

/** The counter after these commands, and the answer to the last one. */
function runIncrements(commands: readonly Increment[]): {
  readonly n: number
  readonly answer: number
} {
  let store = withSessions(emptyStore(), ['A', 'B'])
  let answer = 0
  for (const { client, serial, by } of commands) {
    const operation = { type: 'increment', key: 'n', by } as const
    const done = applyCommand(store, {
      type: 'operation',
      client,
      serial,
      lowest: serial,
      operation,
    })
    store = done.store
    if (done.reply.type === 'ok') answer = Number(done.reply.value)
  }
  return { n: Number(get(store.values, 'n')), answer }
}

/** Stored answers depend on this order. */
export const readOutcomes = [
  'Answers, after a round of heartbeats',
  'Waits: it can’t reach a majority',
  'Waits for a commit in its own term',
  'Sends the client on to the leader',
] as const

/** May this server answer a read? At most one thing stands in the way. */
export function readExercise(random: Random, variant: number): Exercise | null {
  const [leader, term] = [random.pick(fiveServers), random.integer(2, 4)]
  const lastTerm = random.integer(term - 1, term)
  const log = [1, term - 1, lastTerm].map((each) => `${each}:x~${random.integer(1, 9)}`).join(',')
  const cluster = declareCluster(
    fiveServers.map(
      (id) =>
        `term=${term} vote=${leader} log=${log} commit=3${id === leader ? ' role=leader' : ''}`,
    ),
  )
  const few = random.sample(fiveServers, random.integer(1, 2))
  const many = fiveServers.filter((id) => !few.includes(id))
  const near = few.includes(leader) ? few : many
  const asked = random.pick(near)
  const run = forkCluster(cluster)
  read(run, asked)
  route(run, 'deliver', 'AE', near)
  route(run, 'deliver', 'AER')
  const obstacles = [near === few, lastTerm < term, asked !== leader]
  const [result] = run.reads
  const outcome = result?.type === 'ready' ? 0 : obstacles.indexOf(true) + 1
  if (outcome !== variant || obstacles.filter(Boolean).length > 1) return null
  const reasons = [
    `${leader} has committed an entry of term ${term}, and ${near.length} of 5 servers confirm that it still leads. So ${leader} answers.`,
    `Only ${near.length} of 5 servers can confirm that ${leader} still leads. ${leader} waits, because the other servers may have a new leader with newer values.`,
    `${leader} has committed no entry of term ${term}. It waits, because until then it can’t be sure that it knows which entries are committed.`,
    `${asked} is a follower, so its values may be old. It tells the client to ask the leader, ${leader}.`,
  ]
  const why = reasons[outcome] ?? ''
  const objections = [
    'A server answers a read only if it leads, has committed an entry of its own term, and hears from a majority.',
    `${asked} reaches ${near.length} of 5 servers, including itself, and that is a majority.`,
    `There is no need to wait for that, because entry 3 is of term ${term} and is committed.`,
    `${asked} knows no other leader, because it believes that it leads.`,
  ]
  const choices = readOutcomes.map((text, i) => ({ text, why: objections[i] ?? '' }))
  return {
    opening: [...cluster.lines, `part ${few.join(',')}|${many.join(',')}`],
    situation: `${leader} leads term ${term}, and its commitIndex is 3. A partition cuts ${listed(few)} off from the others.`,
    ask: askLines(
      `A client asks ${asked} for x, and must not get an old value. What does ${asked} do?`,
      { text: readOutcomes[outcome] ?? '', why },
      choices.toSpliced(outcome, 1),
    ),
    solution: [...run.lines.slice(0, 1), 'settle', `say "${why}"`, `look ${asked}`],
  }
}

/** Which groups can commit a change of the members? The old configuration would judge some of them otherwise. */
export function membersExercise(random: Random): Exercise | null {
  const old = serverNames.slice(0, random.integer(3, 5))
  const leader = random.pick(old)
  const isAdded = random.integer(0, 1) === 1
  const servers = serverNames.slice(0, old.length + Number(isAdded))
  const changed = random.pick(isAdded ? servers.slice(-1) : old)
  const voters = isAdded ? servers : old.filter((id) => id !== changed)
  const cluster = declareCluster(
    old.map(
      (id) => `term=1 vote=${leader} log=1:x~1 commit=1${id === leader ? ' role=leader' : ''}`,
    ),
    isAdded,
  )
  changeVoters(cluster, leader, voters)
  const followers = servers.filter((id) => id !== leader)
  const groups = [1, 2, 3, 4].map(() => {
    const reached = random.sample(followers, random.integer(1, 3))
    const run = forkCluster(cluster)
    // A new server first refuses, since it lacks entry 1.
    for (let round = 0; round < 2; round++) {
      route(run, 'deliver', 'AE', reached)
      route(run, 'deliver', 'AER')
    }
    const group = servers.filter((id) => id === leader || reached.includes(id))
    const isRight = nodeOf(run, leader).commitIndex === 2
    const count = countIn(voters, group)
    const why = `This group has ${count} of the ${voters.length} voters of the new configuration, which is ${isRight ? 'a' : 'not a'} majority.${voters.includes(changed) || !group.includes(changed) ? '' : ` ${changed} doesn’t count, because entry 2 removes it.`}`
    return { answer: `"${group.join('+')}"`, isRight, why, group, run }
  })
  const isTelling = groups.some(
    ({ group, isRight }) => isRight !== countIn(old, group) >= majority(old),
  )
  const pick = pickLines('Which groups commit entry 2, if only they store it?', groups)
  if (pick === undefined || !isTelling || new Set(groups.map(({ answer }) => answer)).size < 4)
    return null
  return {
    opening: cluster.lines,
    situation: `${leader} leads the voters ${listed(old)}. It has just appended entry 2, a configuration that ${isAdded ? 'adds' : 'removes'} ${changed}.`,
    pick,
    solution: groups.flatMap(({ group, run, why }, i) => [
      i === 0 ? 'mark start' : 'fork start',
      ...run.lines,
      `say "Entry 2 reaches ${listed(group)}. ${why}"`,
      `look ${leader}.log[2]`,
    ]),
  }
}

function countIn(voters: readonly ServerId[], group: readonly ServerId[]): number {
  return group.filter((id) => voters.includes(id)).length
}

/** Which followers get InstallSnapshot? One of them ends at the snapshot's last entry, or just before it. */
export function snapshotExercise(random: Random): Exercise | null {
  const leader = random.pick(fiveServers)
  const cut = random.integer(3, 5)
  const firstOfTerm = random.integer(2, cut)
  const log = Array.from({ length: cut + 2 }, (_, i) => `${i + 1 < firstOfTerm ? 1 : 2}:x~${i + 1}`)
  const followers = fiveServers.filter((id) => id !== leader)
  const lengths = new Map(followers.map((id) => [id, random.integer(1, log.length)]))
  const ends = [...lengths.values()]
  // A snapshot covers only what a majority has stored.
  const commit = ends.toSorted((a, b) => b - a)[1] ?? 0
  if (commit < cut) return null
  if (!ends.includes(cut) && !ends.includes(cut - 1)) return null
  const cluster = declareCluster(
    fiveServers.map((id) => {
      const rest = id === leader ? `commit=${commit} snapshot=${cut} role=leader` : 'commit=1'
      return `term=2 vote=${leader} log=${log.slice(0, lengths.get(id)).join(',')} ${rest}`
    }),
  )
  const run = forkCluster(cluster)
  heartbeat(run, leader)
  const marks = [...lengths].map(([id, length]) => {
    const isRight = run.queue.some(({ type, to }) => type === 'InstallSnapshot' && to === id)
    const why = isRight
      ? `It needs entry ${length + 1}, which ${leader} has replaced by the snapshot.`
      : `It has entry ${cut}, so ${leader}’s log still holds every entry that it may need.`
    return { answer: id, isRight, why }
  })
  const pick = pickLines(`Which followers get InstallSnapshot from ${leader}?`, marks)
  if (pick === undefined) return null
  const behind = listed(marks.filter(({ isRight }) => isRight).map(({ answer }) => answer))
  return {
    opening: cluster.lines,
    situation: `${leader} has replaced entries 1 to ${cut} by a snapshot. It knows how far each follower’s log goes, and now sends a message to each follower.`,
    pick,
    solution: [
      ...run.lines,
      'deliver IS',
      `say "The snapshot goes to ${behind}, because ${leader}’s log no longer holds the first missing entry."`,
      'deliver AE',
      `say "The other followers have entry ${cut}, so AppendEntries is enough for them."`,
    ],
  }
}
