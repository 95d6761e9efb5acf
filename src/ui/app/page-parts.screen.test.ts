import { expect, it } from 'vitest'

import { parseRoute } from '../../route'
import { partOf, viewOf } from './pages'

it.each(['one-server', 'practice-commit-4'])(
  'lessons and practice lead to each other, so both load the part of %s ahead',
  (name) => {
    const page = parseRoute(`#/learn/${name}`) ?? expect.unreachable()
    expect(viewOf('lesson').next).toContain(partOf(page))
  },
)
