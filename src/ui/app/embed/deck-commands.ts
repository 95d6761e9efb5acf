import type { AnyMove } from '../../../playground/debug/debugger'
import type { DeckPlayer, PlayerState } from '../../player/deck-player'
import { keysOf } from '../../player/use-player'
import type { FramePlayer } from './use-frame'

/** What the page around a frame can ask of a lesson or a demo. It counts slides, as the reader does. */
export function deckCommands(player: DeckPlayer, state: PlayerState): FramePlayer {
  const { index, text, isAuto } = state
  const [shown, last] = [index + 1, player.deck.slides.length]
  // Unlike a reader, the page around the frame passes questions and puzzles.
  const keys = keysOf(player, () => player.goTo(player.state().index + 2))
  function move(to: AnyMove): void {
    if (to === 'nextSubstep') keys.move('nextStep')
    else if (to === 'previousSubstep') keys.move('previousStep')
    else keys.move(to)
  }
  return {
    step: shown,
    steps: last,
    lessonStep: { position: shown, positions: last },
    text,
    isPlaying: isAuto && shown < last,
    goTo: player.goTo,
    move,
    play() {
      player.setAuto(true)
      player.setPaused(false)
    },
    pause() {
      player.setAuto(false)
      // A page that sends `goTo` and then `pause` expects to see that step's picture.
      if (isAuto) player.setPaused(true)
    },
  }
}
