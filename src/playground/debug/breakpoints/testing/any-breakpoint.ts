import * as fc from 'fast-check'

import { serverId } from '../../../../core/raft/index'
import {
  breakpointTypes,
  fieldsOf,
  type Breakpoint,
  type Field,
} from '../../../../runtime/recording/breakpoint'
import { messageTypes, roles } from '../../../../runtime/recording/breakpoint-code'

const values: Readonly<Record<Field['kind'], fc.Arbitrary<unknown>>> = {
  server: fc.constantFrom(null, ...['S1', 'S2', 'S9'].map(serverId)),
  role: fc.constantFrom(...roles),
  message: fc.constantFrom(null, ...messageTypes),
  number: fc.integer({ min: 0, max: 999_999_999 }),
  text: fc.string({ unit: 'binary', maxLength: 250 }),
}

/** Any breakpoint that the form of the page can make. */
export const anyBreakpoint: fc.Arbitrary<Breakpoint> = fc.oneof(
  ...breakpointTypes.map((type) => {
    const fields = fieldsOf(type).map(([name, { kind }]) => [name, values[kind]])
    return fc.record({ type: fc.constant(type), ...Object.fromEntries(fields) })
  }),
) as fc.Arbitrary<Breakpoint>
