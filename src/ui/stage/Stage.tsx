import { Flow } from './Flow'
import { SlideStage } from './SlideStage'
import { StageFrame } from './StageFrame'

/** The picture of the cluster: servers, clients, links, and the messages in flight. */
export function Stage({ isOnSlide = false }: { readonly isOnSlide?: boolean }) {
  if (isOnSlide) return <SlideStage />
  return (
    <StageFrame isOnSlide={false}>
      <Flow />
    </StageFrame>
  )
}
