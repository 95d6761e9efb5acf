import { defaultLinkRule, linkKey, withDropNext, type LinkRules } from '../../core/server/links'
import type { Peer } from '../../core/server/messages'
import type { Request } from '../../core/world/request'

/** Requests that change the links. */
export type LinkRequest = Extract<Request, { readonly type: (typeof linkTypes)[number] }>

const linkTypes = ['cut', 'heal', 'partition', 'link', 'dropNext'] as const

export function isLinkRequest(request: Request): request is LinkRequest {
  return linkTypes.some((type) => type === request.type)
}

/** The link rules after a request, as a new version. `before` is not changed. */
export function changeLinks(before: LinkRules, request: LinkRequest): LinkRules {
  const links = { ...before, version: before.version + 1 }
  switch (request.type) {
    case 'cut':
      return { ...links, cuts: [...new Set([...before.cuts, linkKey(request.from, request.to)])] }
    case 'heal': {
      const { from, to } = request
      if (from === null || to === null) return { ...links, cuts: [] }
      return { ...links, cuts: before.cuts.filter((key) => key !== linkKey(from, to)) }
    }
    case 'partition':
      return { ...links, cuts: cutsBetween(request.groups) }
    case 'dropNext':
      return withDropNext(links, request.server, request.isOn)
    case 'link': {
      const { which, rule } = request
      if (which.type !== 'one') return { ...links, [which.type]: rule ?? defaultLinkRule }
      const key = linkKey(which.from, which.to)
      const { [key]: _, ...others } = before.single
      return { ...links, single: rule === null ? others : { ...before.single, [key]: rule } }
    }
  }
}

/** Both directions of every link between two sides. */
export function cutsBetween(groups: readonly (readonly Peer[])[]): string[] {
  return groups.flatMap((group, i) =>
    groups.flatMap((other, j) =>
      i === j ? [] : group.flatMap((from) => other.map((to) => linkKey(from, to))),
    ),
  )
}
