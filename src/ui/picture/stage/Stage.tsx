import { Flow } from './Flow'
import { StageFrame } from './StageFrame'
import { StepMarks } from './StepMarks'

/** The picture of the cluster: servers, links, faults, commands, and the messages in flight. */
export function Stage() {
  return (
    <StageFrame isOnSlide={false}>
      <StepMarks>
        <Flow />
      </StepMarks>
    </StageFrame>
  )
}
