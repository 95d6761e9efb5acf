import * as fc from 'fast-check'

import { optionKeys, type OptionKey, type OptionSetting } from '../language/options'

/** Any key of `opt` with a value that it takes. */
export const anyOptionSetting: fc.Arbitrary<OptionSetting> = fc.oneof(
  fc.constant({ key: 'maxEntries', value: null }),
  ...[...optionKeys].map(([key, { values }]) => anyValue(values).map((value) => ({ key, value }))),
)

function anyValue(values: OptionKey['values']): fc.Arbitrary<OptionSetting['value']> {
  switch (values.type) {
    case 'switch':
      return fc.boolean()
    case 'time':
      return fc.integer({ min: 2, max: 1000 }).map((halves) => halves / 2)
    case 'number':
      return fc.integer({ min: values.min, max: 1000 })
    case 'choice':
      return fc.constantFrom(...values.choices)
  }
}
