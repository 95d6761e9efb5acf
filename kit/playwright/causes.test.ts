import { expect, it } from 'vitest'

import { storyOfRun } from '../../src/playground/sharing/lesson/run-lesson'
import { sharedRun } from '../../src/playground/testing/shared-runs'
import { finish } from '../../src/runtime/recording/shared-run'
import { drawWorld } from '../../src/runtime/sim/clockless/draw-world'
import { recordingOf } from '../../src/runtime/sim/clockless/recording'
import { runClockless } from '../../src/runtime/sim/clockless/run'
import { tellCauses } from './causes'

it('says what a replay has shown about a fault between the mistake and the violation', async () => {
  const seed = 8
  const fuzzed = runClockless(drawWorld(seed, { majorityElects: false }), { seed })
  const run = sharedRun(fuzzed.first.header, recordingOf(fuzzed))
  const { timeline } = finish(storyOfRun(run))
  const { event, invariant } = timeline.violations[0] ?? expect.unreachable()
  const told = await tellCauses({ ...run, moment: event }, timeline, { invariant, sentence: '' })
  expect(told).toMatch(/is dropped by hand\. Without it, .*\n\d+ The mistake: /)
})
