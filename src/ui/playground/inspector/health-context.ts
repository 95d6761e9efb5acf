import { createContext } from 'react'

import type { HealthStore } from '../../../playground/store/health-store'

export const HealthContext = createContext<HealthStore | null>(null)
