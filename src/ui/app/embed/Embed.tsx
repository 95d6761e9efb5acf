import { useEffect, type ReactNode } from 'react'

import { modeOf, type LinkPage, type Page } from '../../../route'
import { Notices } from '../Notices'
import { useTheme } from '../../parts/use-theme'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { Region, lazy } from '../../parts/Region'
import { useLink } from '../sharing/LinkPage'
import { OpenRun } from '../sharing/OpenRun'
import styles from './Embed.module.css'
import { FramedProblem } from './FramedProblem'
import type { EmbedOptions } from './embed-options'

const FramedLesson = lazy(async () => ({ default: (await import('./FramedLesson')).FramedLesson }))
const FramedRun = lazy(async () => ({ default: (await import('./FramedRun')).FramedRun }))

/** Loads the player that the frame begins with. */
export function preloadPlayer(page: Page): Promise<void> {
  return ('name' in page ? FramedLesson : FramedRun).preload()
}

/** The page inside other people's pages: a picture, sentences about it, and a few buttons. */
export function Embed(options: EmbedOptions) {
  const { clusterStore, viewStore } = useStores()
  const route = useFrameStore(viewStore, (state) => state.route)
  const mode = modeOf(route)
  const name = 'name' in route ? route.name : null
  const notice = useFrameStore(
    clusterStore,
    ({ notices }) => notices.findLast(({ kind }) => kind === 'problem')?.text ?? null,
  )
  // The frame may be given another address when the network, or this version of the site, is gone.
  useEffect(() => {
    for (const player of [FramedLesson, FramedRun]) void player.preload()
  }, [])
  useTheme()
  return (
    <>
      <main className={styles.frame}>
        <Region key={route.page === 'link' ? route.link : name} name="The player" around={reported}>
          {route.page === 'link' ? (
            <FramedLink link={route} />
          ) : mode !== 'learn' ? (
            <>
              <Notices />
              <FramedRun options={options} />
            </>
          ) : name !== null ? (
            <FramedLesson name={name} options={options} />
          ) : (
            notice !== null && <FramedProblem text={notice} />
          )}
        </Region>
      </main>
      <OpenRun />
    </>
  )
}

function reported(failure: ReactNode): ReactNode {
  return <FramedProblem text="The player could not be shown.">{failure}</FramedProblem>
}

function FramedLink({ link }: { readonly link: LinkPage }) {
  const { problem } = useLink(link)
  if (problem !== null) return <FramedProblem text={problem} />
  return <p className={styles.problem}>Opening the link…</p>
}
