import * as fc from 'fast-check'

// Property tests try the same cases in every run, unless another seed is asked for.
const seed = Number(process.env['PROPERTY_SEED'] ?? 1)
if (!Number.isInteger(seed)) throw new Error('PROPERTY_SEED must be a whole number.')
fc.configureGlobal({ seed })
