import { useEffect, useEffectEvent, useState, useSyncExternalStore } from 'react'

import { wordsIn } from '../../debug/sharing/scenario-link'
import { addNotice } from '../../store/cluster-store'
import { Region, lazy } from '../parts/Region'
import { useStores } from '../parts/stores'
import { useRequest } from '../parts/use-request'
import { useSpoken } from '../parts/use-spoken'
import styles from './OpenRun.module.css'
import { historyFileStore } from './history-file'
import { openScenarioLink } from './open-scenario'
import { useOpenRun } from './use-open-run'

const HistoryDialog = lazy(async () => ({
  default: (await import('../history/HistoryDialog')).HistoryDialog,
}))

/**
 * Opens runs and scenarios from outside: the one in the page's address, now and whenever the address changes, and
 * files dropped on the page. Shows something only while a file is dragged over the page or is being opened.
 */
export function OpenRun() {
  const stores = useStores()
  const { run } = useRequest('notice')
  const { opening, open } = useOpenRun()
  const history = useSyncExternalStore(historyFileStore.subscribe, historyFileStore.getState)
  useSpoken(opening === null ? '' : `Opening ${opening.name}`)
  const onAddress = useEffectEvent(() => {
    const { title, note } = wordsIn(location.hash)
    const words = [title, note].filter((text) => text !== null).join(': ')
    if (words !== '') addNotice(stores.clusterStore, words, 'info')
    const rule = /^#\/run\?rule=(\w*)/u.exec(location.hash)?.[1]
    if (rule !== undefined)
      run(async () => (await import('../rules/open-rule-run')).openRuleRun(rule, stores))
    else if (location.hash.startsWith('#/run?')) void open(location.hash)
    const { hash } = location
    if (hash.startsWith('#/chaos?'))
      run(async () => (await import('../chaos/start-chaos')).openChaosLink(hash, stores))
    run(() => openScenarioLink(location.hash, stores))
  })
  const isOver = useDroppedFile((file) => void open(file))

  useEffect(() => {
    const onHash = () => onAddress()
    onHash()
    addEventListener('hashchange', onHash)
    return () => removeEventListener('hashchange', onHash)
  }, [])

  return (
    <>
      {isOver && (
        <div className={styles.drop}>
          <p>
            Drop a run (.raftrun.json or .svg), a scenario (.raft), a history or a trace to open it.
          </p>
        </div>
      )}
      {opening !== null && (
        <p className={styles.opening}>
          Opening {opening.name}
          <span aria-hidden="true">: {Math.round(opening.done * 100)} %</span>
        </p>
      )}
      {history.file !== null && (
        <Region name="The history" isSmall>
          <HistoryDialog
            file={history.file}
            onClose={() => historyFileStore.setState({ file: null })}
          />
        </Region>
      )}
    </>
  )
}

/** Whether files are dragged over the page. Calls back with a file that is dropped. */
function useDroppedFile(open: (file: File) => void): boolean {
  const [isOver, setIsOver] = useState(false)
  const onDrop = useEffectEvent((file: File | undefined) => {
    setIsOver(false)
    if (file !== undefined) open(file)
  })
  useEffect(() => {
    const over = (event: DragEvent) => {
      if (!hasFiles(event)) return
      event.preventDefault()
      setIsOver(true)
    }
    // `dragleave` also fires between elements of the page. Without a related target, the pointer has left the
    // page.
    const leave = (event: DragEvent) => {
      if (event.relatedTarget === null) setIsOver(false)
    }
    const drop = (event: DragEvent) => {
      if (!hasFiles(event)) return
      event.preventDefault()
      onDrop(event.dataTransfer?.files[0])
    }
    addEventListener('dragover', over)
    addEventListener('dragleave', leave)
    addEventListener('drop', drop)
    return () => {
      removeEventListener('dragover', over)
      removeEventListener('dragleave', leave)
      removeEventListener('drop', drop)
    }
  }, [])
  return isOver
}

function hasFiles({ dataTransfer }: DragEvent): boolean {
  return dataTransfer?.types.includes('Files') === true
}
