/* The pages that the build draws without a browser (`scripts/site-build.ts`). */
export { firstFrameHtml } from './first-run/first-frame-html'
export { drawCourse } from './lesson-still/draw-stills'
