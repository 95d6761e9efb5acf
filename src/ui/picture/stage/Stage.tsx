import { Flow } from './Flow'
import { StageFrame } from './StageFrame'

/** The picture of the cluster: servers, links, faults, commands, and the messages in flight. */
export function Stage() {
  return (
    <StageFrame isOnSlide={false}>
      <Flow />
    </StageFrame>
  )
}
