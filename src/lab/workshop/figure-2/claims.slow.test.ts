import { readFileSync, readdirSync } from 'node:fs'
import { resolve } from 'node:path'

import { describe, expect, it } from 'vitest'

import { searchSize } from '../../../core/lib/testing/search-size'
import type { RuleName } from '../../../core/raft/rule-table'
import type { Scenario } from '../../../runtime/scenario/language/syntax'
import { lessonMoments } from '../../../runtime/scenario/testing/lesson-moments'
import type { Program } from '../protocol'
import { compile } from '../testing/run-code'
import { readLesson } from '../../../course/lesson/course'
import { figure2Lines, type Damage, type Figure2Line } from '../../../course/lesson/figure-2'
import { raftWith, ruleSets, type RuleSet } from './testing/changed-rafts'
import { brokenIn, damageOf, runWithFaults } from './testing/damage'
import { StoryRun } from './testing/story-run'

const folder = 'src/course/figure-2'
const seeds = Array.from(
  { length: Number(process.env['FIGURE_2_SEEDS'] ?? searchSize({ usual: 10, nightly: 25 })) },
  (_, i) => i + 1,
)
const withStory = figure2Lines.filter(({ claim }) => claim.reason === undefined)

/** The switches of the core that make exactly a line's change. The others change more, or something else. */
const switches: Readonly<Record<string, RuleName>> = {
  'voted-for': 'rememberVote',
  'last-log': 'compareLastTermFirst',
  'vote-once': 'oneVotePerTerm',
  'vote-up-to-date': 'voteOnlyForUpToDateLog',
  'vote-reply-term': 'countOwnTermsVotesOnly',
  'prev-log': 'checkPreviousEntry',
  'append-conflict': 'truncateOnlyOnConflict',
  'higher-term': 'stepDownOnHigherTerm',
  'commit-rule': 'commitOnlyOwnTerm',
}

/** The lines whose damage takes other moves under the later rules. */
const laterRuns = new Set(readdirSync(`${folder}/later-rules`))

const claims = figure2Lines.flatMap((line) =>
  ruleSets.map((rules) => {
    const { id, claim } = line
    const breaks =
      rules === 'Figure 2 alone' ? claim.breaks : (claim.withLaterRules ?? claim.breaks)
    return {
      id,
      rules,
      breaks,
      file: fileOf(line, rules),
      title: `${id}, ${rules}: “${claim.change}” breaks ${breaks}`,
    }
  }),
)

describe('a run has the damage with the change, and none without it', () => {
  for (const { id, rules, breaks, file, title } of claims) {
    if (file === null) continue
    it(`${title}: ${file}`, () => {
      const damage = (line: string | null) => {
        const { run, down } = play(file, rules, line)
        return damageOf(run, down.has('S3') ? 'majority' : 'all')
      }
      expect(damage(id)).toContain(breaks)
      expect(damage(null)).toEqual(['nothing'])
    })
  }
})

describe(`a search of ${seeds.length} runs with faults`, () => {
  it.each(ruleSets)('without a change, %s: all are safe, and recover', (rules) => {
    expect(search(programOf(rules, null))).toEqual(['nothing'])
  })

  for (const { id, rules, title } of claims.filter(({ breaks }) => breaks === 'nothing'))
    it(`${title}: all are safe, and recover`, () => {
      expect(search(programOf(rules, id))).toEqual(['nothing'])
    })

  for (const { id, rules, file, title } of claims.filter(({ breaks }) => breaks === 'progress')) {
    it(`${title}: all are safe`, () => {
      const runs = seeds.map((seed) => runWithFaults(programOf(rules, id), seed))
      expect(runs.flatMap((run) => run.thrown?.message ?? brokenIn(run))).toEqual([])
    })
    if (file !== null) continue
    it(`${title}: one doesn’t recover`, () => {
      expect(
        seeds.some((seed) => damageOfSeed(programOf(rules, id), seed).includes('progress')),
      ).toBe(true)
    })
  }
})

describe('the core and its checkers agree', () => {
  for (const { id, claim } of figure2Lines.filter((line) => line.id in switches))
    it(`${id}: ${switches[id]}=false breaks ${claim.breaks} in stories/${id}.raft`, async () => {
      const steps = read(`stories/${id}.raft`).split(/(?<=\n)\n/u)
      // The last step of such a story overwrites the entry, which breaks further properties.
      const text = (claim.breaks === 'Leader Completeness' ? steps.slice(0, -1) : steps)
        .join('')
        .replace('\n', `\nopt ${switches[id]}=false\n`)
        .concat(`expect violation=${claim.breaks.replaceAll(' ', '')}\n`)
      await expect(lessonMoments(scenarioOf(text))).resolves.not.toEqual([])
    })
})

describe('the stories on the page', () => {
  it('every file belongs to a line', () => {
    expect(readdirSync(`${folder}/stories`).toSorted()).toEqual(
      withStory.map(({ id }) => `${id}.raft`).toSorted(),
    )
  })

  it.each(withStory)(
    '$id meets its expectations, and ends with the damage in the picture',
    (line) => {
      const { complaints, run } = playAsShown(line)
      const { breaks } = line.claim
      expect(complaints).toEqual([])
      expect(brokenIn(run).some((each) => each === breaks)).toBe(
        breaks !== 'progress' && breaks !== 'nothing',
      )
    },
  )

  it('the recordings are up to date', async () => {
    const recordings = Object.fromEntries(
      withStory.map((line) => [line.id, playAsShown(line).recording]),
    )
    const text = `${JSON.stringify(recordings).replaceAll(/\{"text"|\{"servers":\{|"[\w-]+":\{"servers"/gu, '\n$&')}\n`
    await expect(text).toMatchFileSnapshot(resolve(folder, 'recordings.json'))
  })
})

function fileOf({ id, claim }: Figure2Line, rules: RuleSet): string | null {
  if (rules !== 'Figure 2 alone' && laterRuns.has(`${id}.raft`)) return `later-rules/${id}.raft`
  return claim.reason === undefined ? `stories/${id}.raft` : null
}

/** Where the later rules give another answer, the story shows that one. */
function playAsShown({ id, claim }: Figure2Line): StoryRun {
  return play(
    `stories/${id}.raft`,
    claim.withLaterRules === undefined ? 'Figure 2 alone' : 'chapter 7',
    id,
  )
}

function play(file: string, rules: RuleSet, line: string | null): StoryRun {
  return new StoryRun(programOf(rules, line), scenarioOf(read(file)))
}

function search(program: Program): readonly Damage[] {
  return [...new Set(seeds.flatMap((seed) => damageOfSeed(program, seed)))]
}

function damageOfSeed(program: Program, seed: number): readonly Damage[] {
  return damageOf(runWithFaults(program, seed), seed % 3 === 0 ? 'majority' : 'all')
}

const programs = new Map<string, Program>()

function programOf(rules: RuleSet, line: string | null): Program {
  const code = raftWith(rules, line)
  const program = programs.get(code) ?? compile(code)
  programs.set(code, program)
  return program
}

function scenarioOf(text: string): Scenario {
  return readLesson({ name: 'story', text }).scenario
}

function read(file: string): string {
  return readFileSync(`${folder}/${file}`, 'utf8')
}
