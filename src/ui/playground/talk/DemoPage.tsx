import { useShortcuts } from '../../actions/use-shortcuts'
import type { PositionStore } from '../../player/deck-player'
import { usePlayerState } from '../../player/use-player'
import { ScreenTitle } from '../screen/ScreenTitle'
import { DemoBar, DemoHeading } from './DemoBar'
import type { OpenedDemo } from './opened-demo'
import { TalkLayout } from './TalkLayout'
import { useDemoSlide } from './use-demo-slide'

interface DemoPageProps {
  readonly title: string
  readonly opened: OpenedDemo
  readonly position: PositionStore
  readonly onWhatIf: () => void
}

/** A demo, slide by slide. */
export function DemoPage({ title, opened, position, onWhatIf }: DemoPageProps) {
  const { player, keys, isSlide, ...slide } = useDemoSlide(opened, position)
  const { index, phase } = usePlayerState(player)
  const { slides } = player.deck
  useShortcuts(keys)
  return (
    <TalkLayout
      {...slide}
      title={title}
      heading={<DemoHeading demo={opened.demo} />}
      isMarked={isSlide && (index === 0 || index === slides.length - 1)}
      isMoving={phase !== 'ready'}
    >
      <ScreenTitle />
      <DemoBar
        index={index}
        slides={slides.length}
        move={keys.move}
        onWhatIf={() => void player.stop().then(onWhatIf)}
      />
    </TalkLayout>
  )
}
