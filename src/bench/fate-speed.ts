import { logIndex, term } from '../core/raft/index'
import { parseScenario } from '../runtime/scenario/language/parse'
import { lessonMoments } from '../runtime/scenario/run/lesson-moments'
import { futuresPerMoment, sampleFutures } from '../runtime/sim/fate/futures'
import { table, type Report } from './report'

const moments = 20

/** Samples the futures of entry 2 of term 2 in one thread, taking the steps of Figure 8 in turn. */
export async function measureFate(lesson: string, cpuSeconds: () => number): Promise<Report> {
  const parsed = parseScenario(lesson)
  if (parsed.type === 'bad') throw new Error('The scenario of Figure 8 could not be read.')
  const steps = await lessonMoments(parsed.scenario)
  const worlds = Array.from({ length: moments }, () => steps)
    .flat()
    .slice(0, moments)
  const [began, cpuBefore] = [performance.now(), cpuSeconds()]
  const tallies = worlds.map((world) => sampleFutures(world, { index: logIndex(2), term: term(2) }))
  const seconds = (performance.now() - began) / 1000
  const rows = tallies
    .slice(0, steps.length)
    .map(({ survived, lost, undecided }, i) => [i + 1, survived, lost, undecided].map(String))
  return {
    lines: table([['step', 'survived', 'lost', 'undecided'], ...rows]),
    findings: [
      {
        what: `${moments} moments with ${futuresPerMoment} futures each, one thread`,
        measured: `${seconds.toFixed(2)} s, ${(cpuSeconds() - cpuBefore).toFixed(2)} s of CPU time`,
        aim: '2 s',
        isMet: seconds < 2,
      },
    ],
  }
}
