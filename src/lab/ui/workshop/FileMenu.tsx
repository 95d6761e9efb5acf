import { useRef, useState } from 'react'
import { useStore } from 'zustand'

import { navigate } from '../../../playground/store/navigate'
import { formatRoute, workshopPage } from '../../../route'
import { FilePicker } from '../../../ui/parts/files/FilePicker'
import menuStyles from '../../../ui/parts/menu/Menu.module.css'
import { Item, Popover } from '../../../ui/parts/menu/Popover'
import { CopyLink } from '../../../ui/parts/CopyLink'
import { saveFile } from '../../../ui/parts/files/save-file'
import { useStores } from '../../../ui/parts/stores'
import { useAsync } from '../../../ui/parts/use-async'
import { useRequest } from '../../../ui/parts/use-request'
import styles from './Workshop.module.css'
import { packCode } from './code-transfer'
import type { CodeDraft } from './drafts'
import { earlierCode } from './task-code'
import { drafts, openCodeFile, originWords, type TaskCode } from './tasks'

/** What can be done with the code as a whole, and the task's other drafts. */
export function FileMenu({ task, id, text }: TaskCode) {
  const { viewStore } = useStores()
  const { run: attempt } = useRequest('notice')
  const all = useStore(drafts.store)
  const picker = useRef<HTMLInputElement>(null)
  const [isOpen, setOpen] = useState(false)
  const link = useLink(task.name, isOpen ? text : null)
  const show = (draft: string | null) => navigate(viewStore, workshopPage(task.name, draft))
  const others = Object.values(all)
    .filter((draft) => draft.task === task.name && draft.id !== null && draft.id !== id)
    .toSorted((a, b) => b.savedAt - a.savedAt)
  function replaceOwn(code: string): void {
    drafts.replaceOwn(task.name, code)
    if (id !== null) show(null)
  }
  function replaceItem(label: string, code: string) {
    const changesNothing = id === null && code === text
    return !changesNothing && <Item key={label} label={label} onChoose={() => replaceOwn(code)} />
  }
  return (
    <>
      <button type="button" popoverTarget="code-file">
        File
      </button>
      <Popover
        id="code-file"
        className={styles.menu}
        aria-label="File"
        onToggle={({ newState }) => setOpen(newState === 'open')}
      >
        <Item label="Download" onChoose={() => saveFile(new Blob([text]), `${task.name}.js`)} />
        <Item label="Open a file…" onChoose={() => picker.current?.click()} />
        {link !== null && <CopyLink link={link} className={menuStyles.item} attempt={attempt} />}
        {id !== null && replaceItem('Make this my code', text)}
        {id === null && replaceItem('Reset to our code', task.code)}
        {id === null &&
          earlierCode(task, all).map((each) =>
            replaceItem(`Start from my stage ${each.stage}`, each.text),
          )}
        <p>{others.length > 0 ? 'Other drafts' : 'Code that gets replaced is kept here.'}</p>
        {others.map((draft) => (
          <Item key={draft.id} label={labelOf(draft)} onChoose={() => show(draft.id)} />
        ))}
      </Popover>
      <FilePicker
        ref={picker}
        aria-label="Code to open"
        onPick={(file) => attempt(() => openCodeFile(file, viewStore))}
      />
    </>
  )
}

function labelOf({ origin, savedAt }: CodeDraft): string {
  return `${originWords[origin]}, ${timeFormat.format(savedAt)}`
}

const timeFormat = new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'short' })

/** The link to the code. It is made before the click, because Safari lets a page copy only during a click. */
function useLink(task: string, text: string | null): string | null {
  const code = useAsync(text === null ? null : [text], () => packCode(text ?? ''))
  if (code === undefined) return null
  const site = location.href.split(/[?#]/u)[0]
  return new URL(formatRoute(workshopPage(task, null, code)), site).href
}
