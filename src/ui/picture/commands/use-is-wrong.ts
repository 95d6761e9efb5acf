import { usePicture } from '../../parts/picture-context'
import { useWrongAnswers } from '../verdicts/use-client-verdict'
import type { CommandView } from './command-view'

/** Returns a function that tells whether a command's answer has turned out to be wrong. */
export function useIsWrong(): (view: CommandView) => boolean {
  const answers = useWrongAnswers()
  const { wrongClients = [] } = usePicture()
  return ({ client, serial, event, wrongWord }) => {
    const isAnsweredWrong = answers.some(
      (wrong) =>
        wrong.client === client &&
        wrong.serial === serial &&
        wrong.event === (event ?? wrong.event),
    )
    return (isAnsweredWrong || wrongClients.includes(client)) && wrongWord !== null
  }
}
