import type { ReactNode } from 'react'

import { RequestError } from '../../../core/lib/request-error'
import { usualSpec, type PictureSpec } from '../../parts/picture-context'
import { StepContext } from '../../picture/layout/stage-context'
import type { Scene } from '../../picture/scene/scene'
import { SceneProvider } from '../../picture/scene/SceneProvider'
import type { ShownSlide } from '../../playground/present/shown-slide'
import { SlidePicture } from '../../picture/slide/SlidePicture'
import styles from '../../picture/slide/SlidePicture.module.css'
import { drawAside, untilDrawn } from '../../picture/slide/aside'
import { svgOf } from '../../picture/slide/svg-of'
import { CopiedParts, CopiedView, type ViewCopy } from '../../picture/slide/view-copy'

/** Messages have the plain words that they have on the screen. */
const specOfRun: PictureSpec = {
  ...usualSpec,
  parts: new Set([...usualSpec.parts].filter((part) => part !== 'names')),
}

/** The ring, the rows and their sentence as an SVG file, in the proportions of a slide. `logs` replaces the rows. */
export function svgOfSlide(
  scene: Scene,
  slide: ShownSlide,
  logs: ViewCopy | null,
): Promise<string> {
  const { spec = specOfRun, view, isMoving, step, sentence } = slide
  const picture = (
    <SlidePicture {...{ spec, view, isMoving }} rows={logs && <CopiedView copy={logs} />} />
  )
  return svgWithSentence(
    styles.file,
    <SceneProvider value={scene}>
      {step === undefined ? picture : <StepContext value={step}>{picture}</StepContext>}
    </SceneProvider>,
    sentence,
  )
}

/** The sandbox's ring and table and their sentence as an SVG file, just as they stand on the screen. */
export function svgOfSandbox(copies: readonly ViewCopy[], sentence: string): Promise<string> {
  return svgWithSentence(styles.viewFile, <CopiedParts copies={copies} />, sentence)
}

/** Any other view and its sentence as an SVG file, at the size that the view has on the screen. */
export function svgOfView(copy: ViewCopy, sentence: string): Promise<string> {
  return svgWithSentence(styles.viewFile, <CopiedView copy={copy} />, sentence)
}

async function svgWithSentence(
  className: string | undefined,
  picture: ReactNode,
  sentence: string,
): Promise<string> {
  const { element, remove } = drawAside(
    className,
    <>
      {picture}
      <p data-saved-sentence>{sentence}</p>
    </>,
  )
  // A browser's translator would have reached only some of the words when the file is made.
  element.translate = false
  try {
    await untilDrawn(element)
    return svgOf(element)
  } finally {
    remove()
  }
}

/** A slide on a large screen has about twice the pixels of the drawing. */
const pngScale = 2
/** Browsers refuse a larger canvas. */
const maxPngSide = 8192

export async function pngOf(svg: string): Promise<Blob> {
  const image = new Image()
  image.src = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }))
  try {
    await image.decode()
  } catch {
    throw new RequestError(
      'This site may not turn a picture into a PNG. Download it as SVG instead.',
    )
  } finally {
    URL.revokeObjectURL(image.src)
  }
  const scale = Math.min(pngScale, maxPngSide / Math.max(image.width, image.height))
  const canvas = new OffscreenCanvas(
    Math.ceil(image.width * scale),
    Math.ceil(image.height * scale),
  )
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  return canvas.convertToBlob({ type: 'image/png' })
}
