import { describe, expect, it } from 'vitest'

import { installStamp, isSupportedNode } from './install.mjs'

describe('the Node version check', () => {
  it.each(['20.19.0', '20.20.2', '22.12.0', '24.0.0', '26.1.0'])('accepts %s', (version) => {
    expect(isSupportedNode(version)).toBe(true)
  })

  it.each(['18.20.8', '20.18.3', '21.7.3', '22.0.0', '22.11.0'])('refuses %s', (version) => {
    expect(isSupportedNode(version)).toBe(false)
  })
})

describe('an installation', () => {
  const runtime = { version: 'v22.12.0', platform: 'linux', arch: 'x64' }

  it('is kept for the same Node', () => {
    expect(installStamp({ ...runtime })).toBe(installStamp(runtime))
  })

  it.each([{ version: 'v24.1.0' }, { platform: 'win32' }, { arch: 'arm64' }])(
    'is repeated after a change to %j',
    (change) => {
      expect(installStamp({ ...runtime, ...change })).not.toBe(installStamp(runtime))
    },
  )
})
