import { runInNewContext } from 'node:vm'

import { expect, it } from 'vitest'

import { buildScript } from './side-build.mjs'

// The bundler drops a call whose result is unused, even if it is there to throw. Other unit tests run unbundled code.
it('the bundled reader of links mends a space inside an escape', async () => {
  const { code } = await buildScript({
    lib: { entry: 'src/link-white-space.ts', formats: ['iife'], name: 'reader' },
  })
  const reader = runInNewContext(`${code}; reader`, { URLSearchParams })
  expect(reader.mendFields('#/run?title=a%2%20Cb')).toBe('#/run?title=a%2Cb')
  expect(reader.withWholeEscapes('a+b%0 Ac')).toBe('a+b%0Ac')
})
