import { describe, expect, it } from 'vitest'

import { installStamp, isSupportedNode } from './install.mjs'

describe('the Node version check', () => {
  it.each(['26.0.0', '26.15.1', '27.1.0'])('accepts %s', (version) => {
    expect(isSupportedNode(version)).toBe(true)
  })

  it.each(['20.20.2', '24.11.0', '25.9.0'])('refuses %s', (version) => {
    expect(isSupportedNode(version)).toBe(false)
  })
})

describe('an installation', () => {
  const runtime = { version: 'v26.0.0', platform: 'linux', arch: 'x64' }

  it('is kept for the same Node', () => {
    expect(installStamp({ ...runtime })).toBe(installStamp(runtime))
  })

  it.each([{ version: 'v26.1.0' }, { platform: 'win32' }, { arch: 'arm64' }])(
    'is repeated after a change to %j',
    (change) => {
      expect(installStamp({ ...runtime, ...change })).not.toBe(installStamp(runtime))
    },
  )
})
