import type { Request } from '../../core/world/request'

/** Requests as the first release wrote them, with speeds and rates in thousandths. */
export type LegacyRequest =
  | { readonly type: 'setSpeed'; readonly perMille: number }
  | { readonly type: 'skewClock'; readonly server: string; readonly ratePerMille: number }

/** Rewrites a request of the first release in today's form. Any other value is left for the cluster to validate. */
export function upgradeRequest(request: unknown): Request {
  const fields: Readonly<Record<string, unknown>> = { ...(request as object) }
  const { type, groups } = fields
  if (type === 'setSpeed') return fromThousandths(fields, 'perMille', 'speed') as Request
  if (type === 'skewClock') return fromThousandths(fields, 'ratePerMille', 'rate') as Request
  if (type === 'partition' && Array.isArray(groups) && groups.length === 0)
    return { type: 'heal', from: null, to: null }
  return request as Request
}

function fromThousandths(
  fields: Readonly<Record<string, unknown>>,
  oldName: string,
  name: string,
): object {
  const { [oldName]: value, ...rest } = fields
  return typeof value === 'number' && !(name in rest) ? { ...rest, [name]: value / 1000 } : fields
}
