import { useRef, useState } from 'react'

import { stepLabel, type Lesson } from '../../../course/lesson/lesson'
import { practiceOf } from '../../../course/practice/practice'
import { navigate } from '../../../playground/store/navigate'
import { ending, formatRoute, lessonPage, type StepLabel } from '../../../route'
import menuStyles from '../../parts/Menu.module.css'
import { Dialog } from '../../parts/Dialog'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { EmbedCode } from '../../playground/sharing/EmbedCode'
import { positionIn } from './position'

/** What a teacher does with a lesson: print, edit and embed it. */
export function TeachMenu({ name, lesson }: { readonly name: string; readonly lesson: Lesson }) {
  const { viewStore } = useStores()
  function stepNow(): StepLabel | null {
    const { step } = positionIn(viewStore, name, lesson).getState()
    return step === 1 ? null : stepLabel(lesson, step)
  }
  const { run } = useRequest('notice')
  const menu = useRef<HTMLDivElement>(null)
  const [embedded, setEmbedded] = useState<string | null>(null)
  const items = {
    Print: () => run(() => print(name, lesson)),
    Edit: () => navigate(viewStore, { page: 'edit', name, step: stepNow() }),
    'Embed…': () => {
      const step = stepNow()
      setEmbedded(formatRoute(lessonPage(name, step === ending ? null : step)))
    },
  }
  return (
    <>
      <button type="button" popoverTarget="teach">
        Teach
      </button>
      <div
        id="teach"
        ref={menu}
        popover="auto"
        className={menuStyles.menu}
        role="group"
        aria-label="Teach"
      >
        {Object.entries(items).map(([label, act]) => (
          <button
            key={label}
            type="button"
            className={menuStyles.item}
            onClick={() => {
              menu.current?.hidePopover()
              act()
            }}
          >
            {label}
          </button>
        ))}
      </div>
      <Dialog
        title="Embed this lesson"
        isOpen={embedded !== null}
        onClose={() => setEmbedded(null)}
      >
        <EmbedCode fragment={embedded ?? ''} />
      </Dialog>
    </>
  )
}

async function print(name: string, lesson: Lesson): Promise<void> {
  if (practiceOf(name) === null) await (await import('./Handout')).printLesson(lesson)
  else await (await import('./PracticeSheet')).printPractice(name)
}
