import { useStory } from '../../actions/playback/use-story'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'

/** The steps of the shown branch, oldest first. A click on one shows its moment. */
export function StoryList() {
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  const { steps, current } = useStory()
  return (
    <ol aria-label="Story">
      {steps.map(({ key, event, title }, i) => (
        <li key={key} aria-current={i === current ? 'step' : undefined}>
          <button type="button" onClick={() => run(() => cluster.goTo(event))}>
            {title}
          </button>
        </li>
      ))}
    </ol>
  )
}
