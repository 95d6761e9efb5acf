import { readFileSync, readdirSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { createRaftApi } from '../src/playground/api/window-raft'
import { openSimulatedCluster } from '../src/runtime/cluster/simulated/simulated-cluster'
import { openDebugger } from '../src/playground/debug/open-debugger'
import { parseScenario } from '../src/runtime/scenario/language/parse'
import { pagePorts } from '../src/runtime/cluster/page-ports'
import { createClusterStore } from '../src/playground/store/cluster-store'
import { parseRoute, replacedLessons } from '../src/route'
import { embedOptions } from '../src/ui/app/embed/embed-options'
import { lessonFiles, readLesson } from '../src/course/lesson/course'
import { findStep } from '../src/deck/lesson'
import { plainHeader } from '../src/core/world/testing/header'
import { cli } from './cli/testing/cli'

/* Users keep scenarios, links and addresses, so those of every release must open. */

const words = (text: string): readonly string[] => text.trim().split(/\s+/)

const lessons = words(`
  longest-log deposed-leader late-message bad-mesh safe-to-run cloudflare-2020 stale-reads-2014
  membership-2015 unsaved-vote-2019 first-leader split-vote commit failover minority-leader
  conflict-repair figure-7 figure-8 lost-vote torn-write snapshot sessions readindex lease cap
  pre-vote check-quorum transfer members flow-control elect-s2 depose two-leaders no-winner
  stored-everywhere lost-write shorter-log two-crashed stale-leader three-histories
  majority-undone same-term one-server copies one-order majority reply-first terms old-votes
  vote-back timing many-votes consistency-check next-index reordered whole-log fewer-copies
  no-check always-delete trust-commit better-log any-log jump-back one-by-one count-old-copies
  no-noop five-properties safety-argument possible-logs forget-vote two-saves forget-term
  answer-by-index one-at-a-time remove-server no-refusal late-snapshot no-serials two-at-once
  in-15-minutes`)

const options = words(`
  noop=false prevote=false sticky=false backtrack=naive commitRule=paper sessions=true
  singleFix=true truncateAlways=false flow=false maxInflight=2 maxEntries=none forward=false
  tail=0 disk=auto oneVotePerTerm=false voteOnlyForUpToDateLog=false compareLastTermFirst=false
  stepDownOnHigherTerm=false refuseOlderTerms=false keepVoteWithinTerm=false
  countOwnTermsVotesOnly=false majorityElects=false checkPreviousEntry=false
  acknowledgeOnlyMatched=false commitOnlyMatched=false majorityCommits=false matchOnlyGrows=false
  equalLogIsUpToDate=false preVoteNamesAskedTerm=false answerOlderTerms=false
  ignoreStaleRefusals=false ignoreFormerMembers=false countOwnCopyWhenDurable=false
  answerWhenDurable=false rememberVote=false rememberTerm=false giveUpTransfer=false
  ignoreStaleSnapshots=false dropConflictingLog=false keepMatchingSuffix=false
  snapshotCarriesSessions=false snapshotCarriesConfiguration=false confirmReads=false
  readAfterOwnTermCommit=false confirmByNewRounds=false readWhenApplied=false
  leaseEndsWithTransfer=false oneChangeAtATime=false changeOneVoter=false bothHalvesDecide=false
  rollBackConfiguration=false stepDownWhenRemoved=false answerOwnEntry=false`)

const expectations = words(`
  S1.role=leader S1.term=2 S1.vote=S2 S1.leader=S2 S1.log=1,1,2 S1.last=3 S1.commit=3 S1.votes=2
  S1.rejects=0 S1.si=3 S1.st=2 S1.voters=S1S2S3 S1.learners=S2S3 S1.kv.x=3 S1.lease=150
  S1.next.S2=4 S1.match.S2=3 S1.pr.S2=replicate S1.infl.S2=0 leader=S1 inflight=0 op.A=ok:3
  conf=ok violation=none broken=none lin=true S1.leader!=S2 S1.term>=2`)

const messages = words(`
  PV PVR RV RVR AE AER IS ISR TN RI RIR`)

describe('scenarios', () => {
  it('those of earlier releases pass', async () => {
    const folder = 'src/runtime/scenario/testing/first-release'
    const first = readdirSync(folder).map((name) => `${folder}/${name}`)
    expect(first).toHaveLength(15)
    const { exitCode, stderr } = await cli('run', 'kit/testing/released.raft', ...first)
    expect(exitCode, stderr).toBe(0)
  })

  it.each([
    ['opt', options],
    ['expect', expectations],
    ['hold', messages],
  ])('%s takes its words', (keyword, words) => {
    const isRefused = (word: string) =>
      parseScenario(`cluster S1 S2 S3\nput A x=1 @S1\n${keyword} ${word}`).type !== 'ok'
    expect(words.filter(isRefused)).toEqual([])
  })
})

describe('addresses', () => {
  it('every lesson keeps its address', () => {
    expect(lessonFiles.map(({ name }) => name)).toEqual(
      expect.arrayContaining(lessons.map((name) => replacedLessons.get(name) ?? name)),
    )
    expect(parseRoute('#/learn/figure-8/4')).toMatchObject({ name: 'figure-8', step: 4 })
  })

  it('every published step opens a step of its lesson, or the beginning of its replacement', () => {
    const published = readFileSync('src/course/testing/published-steps.txt', 'utf8')
    for (const [address] of published.matchAll(/^\S+/gmu)) {
      const page = parseRoute(`#/learn/${address}`)
      if (page?.page !== 'lesson') expect.fail(`${address} opens no lesson`)
      const file =
        lessonFiles.find(({ name }) => name === page.name) ?? expect.fail(`${page.name} is gone`)
      expect(findStep(readLesson(file), page.step ?? 1), address).not.toBeNull()
    }
  })

  it('links to scenarios and runs open', async () => {
    const debug = openDebugger(openSimulatedCluster(plainHeader))
    const raft = createRaftApi(debug, createClusterStore(debug), pagePorts)
    await raft.open('#/scenario?text=cluster+S1+S2%0Aready&title=Two')
    expect(raft.state().servers).toHaveLength(2)
    await raft.open(readFileSync('src/playground/testing/format-3.link.txt', 'utf8'))
    expect(raft.state().mode).toBe('review')
  })

  it.each(['ring', 'logs', 'both'])('a frame takes view=%s, controls and theme', (view) => {
    const address = new URL(`https://example.org/?embed&view=${view}&controls=off&theme=dark`)
    expect(embedOptions(address)).toMatchObject({ view, hasControls: false, theme: 'dark' })
  })
})
