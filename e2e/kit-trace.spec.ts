import { readFileSync } from 'node:fs'

import { expect, test } from '../kit/playwright/index'

// This option needs a worker, and so a file, of its own.
test.use({ trace: 'retain-on-failure' })

test('the trace has no pictures of the backend', async ({ backend }, testInfo) => {
  await backend.put('x', '1')
  await backend.reload()
  const { tracing } = backend.page.context()
  const path = testInfo.outputPath('backend.zip')
  await tracing.stopChunk({ path })
  await tracing.startChunk()
  // A zip file has the names of its parts as plain text.
  expect(readFileSync(path, 'latin1').match(/\w+\.jpeg/g)).toBeNull()
})
