import { describe, expect, it } from 'vitest'

import { decodeText } from '../../adapters/decode-text'
import { allRules, optionList } from '../../../core/raft/index'
import { completionsOf } from './completion'
import { defaultScenarioOptions, withOptions, type ScenarioOptions } from './options'
import { parseScenario } from './parse'
import { wordsOf } from './print'
import type { Statement } from './syntax'
import { tokensOf } from './tokens'

const head = 'cluster S1 S2 S3\nseed 1\n'

function statementsOf(text: string): readonly Statement[] {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  return parsed.scenario.lines.flatMap(({ statement }) => statement ?? [])
}

const printed = (text: string): string =>
  statementsOf(text)
    .map((statement) => wordsOf(statement).join(' '))
    .join('\n')

const base = `title "A first write"
cluster S1 S2 S3
opt noop=true
seed 1
say "An election starts."
timeout S1
deliver RV S1>S2
settle
put A bär=1 @S1
settle
wait 150
run 0.5s
part S1,S2|S3
cut S1>S3
crash S3
expect leader=S1 S1.kv.bär=1 op.A=ok S1.role=leader S1.voters=S1S2S3`

it.each([
  ['spaced arrows', base.replaceAll('>', ' -> ')],
  ['commas', base.replace('S1 S2 S3', 'S1, S2, S3')],
  ['curly quotes', base.replaceAll(/"(.*)"/g, '“$1”')],
  ['a Markdown fence', `\`\`\`raft\n${base}\n\`\`\`\n`],
  ['a long message name', base.replace('RV', 'RequestVote')],
  ['lower-case servers', base.replaceAll('S', 's')],
  ['spaces around =', base.replaceAll('=', ' = ')],
  ['UTF-16', decodeText(Buffer.from(`\ufeff${base}`, 'utf16le'))],
  ['upper-case keywords', base.replaceAll(/^\w+/gm, (word) => word.toUpperCase())],
  ['colons after keywords', base.replaceAll(/^\w+/gm, '$&:')],
  ['semicolons', base.replaceAll(/$/gm, ';')],
  ['// comments', `// it's a test\n${base.replaceAll(/$/gm, ' // why, # not')}`],
  ['zero-width spaces', base.replaceAll(/^|$/gm, '\u200b')],
  ['direction marks', base.replaceAll(/^.*$/gm, '\u202a$&\u202c')],
])('a file with %s means the same', (_, text) => {
  expect(printed(text)).toBe(base)
})

it.each([
  ['Timeout s1,s2', 'timeout S1 S2'],
  ['timeout S1 and S2', 'timeout S1 S2'],
  ['time\u00adout S1', 'timeout S1'],
  ['spare S4 , S5', 'spare S4 S5'],
  ['heartbeat S1', 'hb S1'],
  ['check quorum S1', 'checkquorum S1'],
  ['check-quorum S1', 'checkquorum S1'],
  ['kill S1', 'crash S1'],
  ['crash S1, lose = 1, Lose-Vote', 'crash S1 lose=1 losevote'],
  ['disk s1 FULL', 'disk S1 full'],
  ['deliver rv s1→s2', 'deliver RV S1>S2'],
  ['deliver RV S1 > S2, S3', 'deliver RV S1>S2,S3'],
  ['deliver RV, S1 => S2, nth = 2', 'deliver RV S1>S2 nth=2'],
  ['deliver RV | AE * –> S1', 'deliver RV|AE *>S1'],
  ['deliver RV, AE', 'deliver RV|AE'],
  ['deliver all', 'deliver *'],
  ['deliver vote S2-->S1', 'deliver RVR S2>S1'],
  ['drop AppendEntries response S2 → S1', 'drop AER S2>S1'],
  ['drop AppendEntries reply S2 → S1', 'drop AER S2>S1'],
  ['drop RequestVoteResponse', 'drop RVR'],
  ['drop AppendEntriesReply', 'drop AER'],
  ['hold append_entries', 'hold AE'],
  ['duplicate prevote', 'dup PV'],
  ['cut S1>S2, S2>S3', 'cut S1>S2 S2>S3'],
  ['cut S1, S2 -> S3', 'cut S1,S2>S3'],
  ['cut S1 <-> S2', 'cut S1>S2 S2>S1'],
  ['heal S1 ↔ S2', 'heal S1>S2 S2>S1'],
  ['partition S1, S2 | S3', 'part S1,S2|S3'],
  ['part S1 S2 | S3', 'part S1,S2|S3'],
  ['part {S1, S2} | {S3}', 'part S1,S2|S3'],
  ['transfer s1 -> s2', 'transfer S1>S2'],
  ['conf S1 S1, S2', 'conf S1 S1,S2'],
  ['add s4 as = Learner', 'add S4 as=learner'],
  ['wait 150ms', 'wait 150'],
  ['wait 150 ms', 'wait 150'],
  ['sleep 1.5 s', 'wait 1500'],
  ['run 500ms', 'run 0.5s'],
  ['run 2 seconds', 'run 2s'],
  ['clock S1 Rate = .5', 'clock S1 rate=0.5'],
  ['PUT a X =Up @ s1', 'put a X=Up @S1'],
  ['set A x= 1 S1', 'put A x=1 @S1'],
  ['put A x = a->b, @S1', 'put A x=a->b, @S1'],
  ['cas A x = 1 2 @S1', 'cas A x=1 2 @S1'],
  ['delete A x @S1', 'del A x @S1'],
  ['get A x @S1 Mode = ReadIndex', 'get A x @S1 mode=readindex'],
  ['opt preVote=True, No-op=on', 'opt prevote=true noop=true'],
  ['options sticky: yes', 'opt sticky=true'],
  ['opt Leader stickiness = off Window, bytes = 9', 'opt sticky=false maxInflightBytes=9'],
  ['opt Backtracking = one term', 'opt backtrack=fast'],
  ['opt one_vote_per_term=false', 'opt oneVotePerTerm=false'],
  ['opt Election to = 1 s', 'opt electionTimeoutMax=1000'],
  ['node S1 currentTerm = 2, votedFor = none, log = [1, 2]', 'node S1 term=2 vote=- log=1,2'],
  ['node S1 log = term = 1', 'node S1 log= term=1'],
  ['node S1 term=1 log=1:x=3', 'node S1 term=1 log=1:x~3'],
  ['assert s1.Role == Leader', 'expect S1.role=leader'],
  ['expect S1.term>=1, S2.term !== 2', 'expect S1.term>=1 S2.term!=2'],
  ['expect S1.term ≥ 1 and S2.term ≠ 2 && S3.term < 3', 'expect S1.term>=1 S2.term!=2 S3.term<3'],
  ['expect S1.role=preCandidate S2.role=crashed', 'expect S1.role=pre-candidate S2.role=down'],
  ['expect S1.nextIndex[S2] = 1', 'expect S1.nextIndex.S2=1'],
  ['expect S1.log = 1, 2, S2.log = []', 'expect S1.log=1,2 S2.log='],
  ['expect S1.voters = S1, S2', 'expect S1.voters=S1S2'],
  ['expect leader=- S1.vote=null', 'expect leader=none S1.vote=-'],
  [
    'expect violation = Election Safety, Leader Append-Only',
    'expect violation=ElectionSafety,LeaderAppendOnly',
  ],
  ['expect broken=Terms and Votes', 'expect broken=VoteOnce'],
  ['expect inFlight.RequestVote.S1 -> S2 > 0', 'expect inflight.RV.S1>S2>0'],
  ['expect linearizable=yes', 'expect lin=true'],
  ['expect S1.kv.x="1", S1.kv.y=null', 'expect S1.kv.x=1 S1.kv.y=nil'],
  ["say 'It's the servers' term #1.' # it's so", `say "It's the servers' term #1."`],
  ['say „Hallo Welt“', 'say "Hallo Welt"'],
  ['say “It says “no” to S1.”', 'say "It says “no” to S1."'],
  ['say "Half curly”', 'say "Half curly"'],
  ['look RequestVote s1 -> s2', 'look RV S1>S2'],
  [
    'ask “Who?”\nright S1 -> S2 “It is.”\nwrong “No one” “Not so.”',
    'ask "Who?"\nright S1>S2 "It is."\nwrong "No one" "Not so."',
  ],
  ['Goal “Elect S2” s2.role = leader', 'goal "Elect S2" s2.role = leader'],
])('%s means %s', (typed, clean) => {
  expect(printed(head + typed)).toBe(head + clean)
})

it.each([
  'put A x==1 @S1\nexpect S1.kv.x==1',
  'put A n>=3 @S1\nexpect S1.kv.n>=3',
  'put A x=1, @S1\nexpect S1.kv.x=1, op.A=ok:1, leader=S1',
  'put A x="1" @S1\nexpect S1.kv.x="1"',
  'put A x=null @S1\ncas B x=null - @S1\nexpect S1.kv.x=null S1.kv.x=-',
  'put s1 s1=“a\u200b” @S1\nexpect S1.kv.s1=“a\u200b”',
  'cas A x=1 =2 @S1\ncas B x=1 //a @S1',
  'node S1 log= term=1\nnode S2 term=1 log=1:x~a;',
  'say "Check quorum, a\u00adb // “c” -> d = 1 ms;"',
])('%j keeps its signs', (text) => {
  expect(printed(head + text)).toBe(head + text)
})

it.each([
  ['clustr S1 S2\ntimeout S1', '1:1 Unknown word `clustr`. Did you mean `cluster`?'],
  ['servers S1 S2\ntimeout S1', '1:1 Expected one of cluster'],
  ['cluster 3\ntimeout S1\ncrash S2', '1:9 Expected a server'],
  ['cluster A B C\nsettle', '1:9 Expected a server'],
  ['cluster S1\ncrash S2\nrestart S2', '2:7 S2 is not in'],
  ['cluster S1\nrun 1s\nrun 1s', '2:1 Expected `seed 1`'],
  [`${head}ptu A x=1 @S1\nexpect op.A=ok`, 'Did you mean `put`?'],
  [`${head}put x=1 @S1\nexpect op.A=ok`, '3:5 Expected a name for the request'],
  [`${head}get x @S1`, '3:5 Expected a name for the request'],
  [`${head}put A x 1 @S1`, '3:7 Expected KEY=VALUE'],
  [`${head}put A x=two words @S1`, '3:13 Expected the server asked'],
  [`${head}node S1 term=1\nredy\nsettle`, 'Did you mean `ready`?'],
  [`${head}settle\nnode S1\nnode S2\nready`, '4:1 `node` belongs'],
  [`${head}deliver RequestVot S1>S2`, 'Did you mean `RequestVote`?'],
  [`${head}deliver pre-vote`, 'the request, `PV`, or its answer, `PVR`?'],
  [`${head}drop heartbeat`, 'Did you mean `AE`?'],
  [`${head}cut S1 S2`, '3:5 Expected FROM>TO'],
  [`${head}cut S1  ->  S7`, '3:13 S7 is not in'],
  [`${head}part S1,S2 S3`, 'Expected two groups'],
  [`${head}run 3`, 'with its unit'],
  [`${head}wait 1,500`, 'Expected a time'],
  [`${head}opt noop true`, 'Expected `=`'],
  [`${head}opt oneVotePerTrem=false`, 'Did you mean `oneVotePerTerm`?'],
  [`${head}opt prevote=on Pre-vote=off`, 'set twice'],
  [`${head}expect S1.role is leader`, 'Expected KEY=VALUE'],
  [`${head}expect S1.role = leadr`, '3:18 Unknown word `leadr`. Did you mean `leader`?'],
  [`${head}expect S1.role >= leader`, 'is no number'],
  [`${head}expect S1.term=1 or S1.term=2`, 'not `or`'],
  [`${head}put A x=1 @S1\nexpect S1.kv.x!=1,S1.term=1`, 'a space between two'],
  [`${head}say "{S1.trem}"`, 'Did you mean `term`?'],
  [`${head}say "Open end`, 'closing quotation mark'],
])('%j has one error: %s', (text, error) => {
  const parsed = parseScenario(text)
  const errors = parsed.type === 'bad' ? parsed.errors : []
  expect(errors.map(({ line, column, sentence }) => `${line}:${column} ${sentence}`)).toEqual([
    expect.stringContaining(error),
  ])
})

describe('opt sets', () => {
  function optionsAfter(setting: string): ScenarioOptions {
    const last = statementsOf(`${head}opt ${setting}`).at(-1)
    return withOptions(defaultScenarioOptions, last?.type === 'opt' ? last.settings : [])
  }

  it.each(Object.keys(allRules))('the rule %s', (name) => {
    expect(optionsAfter(`${name}=off`).rules).toEqual({ ...allRules, [name]: false })
  })

  it.each(optionList)('the option %s', (name, { type, usual }) => {
    const value = { time: 7000, number: 7, switch: true, choice: usual }[type]
    const options = optionsAfter(`${name}=${type === 'time' ? '7ms' : value}`)
    expect(options.options).toEqual({
      ...defaultScenarioOptions.options,
      [name]: value,
    })
  })
})

describe('the editor', () => {
  it.each([
    [
      'Drop RequestVote response s1 -> s2 // why',
      'keyword Drop,message RequestVote response,server s1,server s2,comment // why',
    ],
    ['opt Check quorum = on', 'keyword opt,key Check quorum'],
    ['sleep 150 ms', 'keyword sleep,number 150 ms'],
    ['right “It is a vote” “#”', 'keyword right'],
  ])('colours %s', (line, tokens) => {
    expect(
      tokensOf(line)
        .map(({ kind, from, to }) => `${kind} ${line.slice(from, to)}`)
        .join(),
    ).toBe(tokens)
  })

  it.each([
    ['Cut s1 -> ', 'S2'],
    ['cut S1 -> S2, ', 'S3'],
    ['timeout S1,', 'S2'],
    ['expect s1.role == ', 'leader'],
    ['expect S1.term = 1, ', 'S2.'],
    ['opt Check quorum = ', 'true'],
    ['opt noop = on, ', 'checkQuorum='],
    ['put A x = 1 ', '@S1'],
  ])('completes %j with %s', (line, word) => {
    const lines = completionsOf(head, line).flatMap(({ column, choices }) =>
      choices.map(({ text }) => line.slice(0, column - 1) + text),
    )
    expect(lines).toContain(line + word)
  })
})
