import { parentPort } from 'node:worker_threads'

import { lessonFiles } from '../src/course/lesson/course'
import { firstFrameHtml } from '../src/ui/app/first-run/first-frame-html'
import { drawCourse } from '../src/ui/app/lesson-still/draw-stills'

/* The thread that draws pages without a browser, while the site is bundled (`site-build.ts`). */
parentPort?.postMessage({ firstPage: firstFrameHtml(), names: lessonFiles.map(({ name }) => name) })
parentPort?.postMessage(await drawCourse())
