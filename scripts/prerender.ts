import { parentPort } from 'node:worker_threads'

import { lessonFiles } from '../src/course/lesson/course'
import { demos, runOfDemo } from '../src/playground/demos/demos'
import { firstFrameHtml } from '../src/ui/app/first-run/first-frame-html'
import { drawAll } from '../src/ui/app/stills/draw-stills'

/* The thread that draws pages without a browser, while the site is bundled (`site-build.ts`). */
const names = [...demos.map(runOfDemo), ...lessonFiles.map(({ name }) => name)]
parentPort?.postMessage({ firstPage: firstFrameHtml(), names })
parentPort?.postMessage(await drawAll())
