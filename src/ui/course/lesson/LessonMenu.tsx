import { useState } from 'react'

import { stepLabel, type Lesson } from '../../../deck/lesson'
import { practiceOf } from '../../../course/practice/practice'
import { navigate } from '../../../playground/store/navigate'
import { ending, lessonLink, type StepLabel } from '../../../route'
import { Item, Popover } from '../../parts/menu/Popover'
import { Dialog } from '../../parts/Dialog'
import { Region, lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { GlossaryDialog } from './Glossary'
import { positionIn } from './position'

const EmbedCode = lazy(async () => (await import('../../playground/sharing/EmbedCode')).EmbedCode)

interface LessonMenuProps {
  readonly name: string
  readonly lesson: Lesson
  readonly onInspect: () => void
}

/** A lesson's tools. They share one button, so that a step has few controls. */
export function LessonMenu({ name, lesson, onInspect }: LessonMenuProps) {
  const { viewStore } = useStores()
  function stepNow(): StepLabel | null {
    const { step } = positionIn(viewStore, name, lesson).getState()
    return step === 1 ? null : stepLabel(lesson, step)
  }
  const { run } = useRequest('notice')
  const [embedded, setEmbedded] = useState<string | null>(null)
  const [hasGlossary, setHasGlossary] = useState(false)
  const items = {
    Glossary: () => setHasGlossary(true),
    Inspect: onInspect,
    Print: () => run(() => print(name, lesson)),
    Edit: () => navigate(viewStore, { page: 'edit', name, step: stepNow() }),
    'Embed…': () => {
      const step = stepNow()
      setEmbedded(lessonLink(name, step === ending ? null : step))
    },
  }
  return (
    <>
      <button type="button" popoverTarget="lesson-tools">
        Tools
      </button>
      <Popover id="lesson-tools" aria-label="Tools">
        {Object.entries(items).map(([label, act]) => (
          <Item key={label} label={label} onChoose={act} />
        ))}
      </Popover>
      <GlossaryDialog isOpen={hasGlossary} onClose={() => setHasGlossary(false)} />
      <Dialog
        title="Embed this lesson"
        isOpen={embedded !== null}
        onClose={() => setEmbedded(null)}
      >
        <Region name="The code to embed" isSmall>
          <EmbedCode fragment={embedded ?? ''} />
        </Region>
      </Dialog>
    </>
  )
}

async function print(name: string, lesson: Lesson): Promise<void> {
  if (practiceOf(name) === null) await (await import('./paper/Handout')).printLesson(lesson)
  else await (await import('./paper/PracticeSheet')).printPractice(name)
}
