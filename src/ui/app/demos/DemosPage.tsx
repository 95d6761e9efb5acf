import { useEffect, useState } from 'react'

import type { World } from '../../../core/world/world'
import { demos, type Demo } from '../../../playground/demos/demos'
import { makeDemoDeck } from '../../../playground/demos/demo-deck'
import { setPresenting } from '../../../playground/store/navigate'
import { demoLink, lessonLink } from '../../../route'
import { Card, ListPage } from '../../course/pages/CourseList'
import listStyles from '../../course/pages/CourseList.module.css'
import { MomentPicture } from '../../course/pages/MomentPicture'
import { useStores } from '../../parts/stores'
import { useAsync } from '../../parts/use-async'
import { useRequest } from '../../parts/use-request'
import { EmbedCode } from '../../playground/sharing/EmbedCode'
import styles from './DemosPage.module.css'

/** The list of the demos, each with its lesson, its handout and the code to embed it. */
export function DemosPage() {
  const { viewStore } = useStores()
  // The user may come from a demo, which has begun Present by itself.
  useEffect(() => setPresenting(viewStore, false), [viewStore])
  return (
    <ListPage>
      <h1>Demos</h1>
      <p className={listStyles.intro}>
        Each answers one question in a minute or two, with → or a clicker. “What if…” lets you
        change something at any step.
      </p>
      <ul className={`${listStyles.cards} ${styles.demos}`}>
        {demos.map((demo) => (
          <DemoCard key={demo.name} demo={demo} />
        ))}
      </ul>
    </ListPage>
  )
}

function DemoCard({ demo }: { readonly demo: Demo }) {
  const { run } = useRequest('notice')
  const [isEmbedding, setEmbedding] = useState(false)
  const preview = useAsync([demo], () => previewOf(demo))
  const link = demoLink(demo.name)
  return (
    <Card
      href={link}
      mark={link}
      note={preview === undefined ? 'Demo' : `${preview.steps} steps`}
      title={demo.title}
      about={demo.question}
      picture={<MomentPicture world={preview?.world ?? null} />}
    >
      <div className={styles.ways} role="group" aria-label={demo.title}>
        <a href={lessonLink(demo.lesson)}>Lesson</a>
        <button
          type="button"
          onClick={() => run(async () => (await import('./print-demo')).printDemo(demo))}
        >
          Handout
        </button>
        <button
          type="button"
          aria-expanded={isEmbedding}
          onClick={() => setEmbedding(!isEmbedding)}
        >
          Embed
        </button>
      </div>
      {isEmbedding && <EmbedCode fragment={link} />}
    </Card>
  )
}

/** The middle of a demo, which doesn't give its answer away, and its length. */
async function previewOf(
  demo: Demo,
): Promise<{ readonly world: World | null; readonly steps: number }> {
  const { marks } = await makeDemoDeck(demo)
  return { world: marks[Math.floor(marks.length / 2) - 1]?.world ?? null, steps: marks.length }
}
