import { Fragment } from 'react'

import { RequestError } from '../../../core/lib/request-error'
import { usualSpec, type PictureSpec } from '../../parts/picture-context'
import { StoresContext, type Stores } from '../../parts/stores'
import { StepMarks } from '../stage/world/StepMarks'
import type { SlideFrame } from './shown-slide'
import { SlidePicture } from './SlidePicture'
import styles from './SlidePicture.module.css'
import { drawAside, untilDrawn } from './still'
import { svgOf } from './svg-of'

/** Messages have the plain words that they have on the screen. */
const specOfRun: PictureSpec = {
  ...usualSpec,
  parts: new Set([...usualSpec.parts].filter((part) => part !== 'names')),
}

/** The ring, the rows and their sentence as an SVG file. */
export async function svgOfFrame(still: Stores, frame: SlideFrame): Promise<string> {
  const { spec = specOfRun, view, sentence } = frame
  const Marks = spec.kind === 'run' ? StepMarks : Fragment
  const { element, remove } = drawAside(
    styles.file,
    <StoresContext value={frame.still ?? still}>
      <Marks>
        <SlidePicture spec={spec} view={view} />
      </Marks>
      <p data-saved-sentence>{sentence}</p>
    </StoresContext>,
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
