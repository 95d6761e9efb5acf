import type { Contact } from '../../core/explain/contact'
import { isBetweenServers, pairs, sidesText } from '../../core/explain/network-words'
import { listed, peerName } from '../../core/explain/words'
import { digest } from '../../core/lib/digest'
import { votersOf } from '../../core/raft/index'
import type { LinkRule, LinkRules } from '../../core/server/links'
import type { Resignation } from './facts/fact'
import { changeOf } from './facts/faults'
import type { EpisodeOf } from './plot/episodes'
import { resignationSentence } from './election-words'
import type { StepWords } from './story-step'

type Links = EpisodeOf<'links'>

/** A partition, cut links, their repair, or other faults of links. */
export function linksWords(episode: Links): StepWords {
  const { before, after, sides } = episode
  const change = changeOf(before, after)
  if (change === 'rule') return ruleWords(before, after)
  if (after.cuts.length === 0) return healWords(null)
  const kind = change === 'heal' ? 'repair' : 'fault'
  const [more, fewer] = change === 'heal' ? [before, after] : [after, before]
  const keys = more.cuts.filter((key) => !fewer.cuts.includes(key))
  if (sides.length > 0 && keys.some(isBetweenServers)) {
    const isNew = !before.cuts.some(isBetweenServers)
    const title = isNew ? 'A partition splits the network' : 'The partition changes'
    const effect = leaderText(episode)
    const sentence = effect === '' ? `${title}: ${sidesText(sides)}.` : `${title}.${effect}`
    return { kind, title: `${title}: ${sidesText(sides)}`, sentence }
  }
  const links = pairs(keys)
  // Both directions between two peers are one link.
  const isOne = new Set(keys.map((key) => key.split('>').toSorted().join())).size === 1
  const subject = isOne ? `The link ${links} is` : `The links ${links} are`
  const title = `${subject} ${change === 'heal' ? 'repaired' : 'cut'}`
  return { kind, title, sentence: `${title}.${leaderText(episode)}` }
}

export function bridgeWords({ server, sides }: EpisodeOf<'bridge'>): StepWords {
  const reaches = `reaches ${sides === 2 ? 'both' : 'all'} sides of the partition`
  return {
    kind: 'members',
    title: `${server} starts, and ${reaches}`,
    sentence: `${server} starts. None of its links is cut, so it ${reaches}.`,
  }
}

export function healWords(resignation: Resignation | null): StepWords {
  const [kind, heals] = ['repair', 'The network heals'] as const
  if (resignation === null)
    return { kind, title: heals, sentence: `${heals}. No link is cut any more.` }
  const title = `${heals}; ${resignation.server} steps down`
  return { kind, title, sentence: `${heals}. ${resignationSentence(resignation)}` }
}

const butNot: Readonly<Record<Contact, string>> = {
  reaches: 'not',
  'hears from': 'not from',
  'exchanges messages with': 'not with',
}

/** What the cuts mean for the leader, as a sentence after a space; empty if there is none. */
function leaderText({ leader }: Links): string {
  if (leader === null) return ''
  const { server, reach } = leader
  const others = reach.voters.filter((id) => id !== server)
  const missed = votersOf(reach.configuration).filter((id) => !reach.voters.includes(id))
  if (missed.length === 0) return ` The leader ${server} still reaches every voter.`
  const { contact } = reach
  if (reach.isQuorum)
    return ` ${server} still leads and ${contact} a majority, but ${butNot[contact]} ${listed(missed)}.`
  if (others.length === 0) return ` ${server} still leads, but ${contact} no other voter.`
  const among = reach.configuration.learners.length === 0 ? '' : ' among the voters'
  return ` ${server} still leads, but ${contact} only ${listed(others)}${among}.`
}

function ruleWords(before: LinkRules, after: LinkRules): StepWords {
  const [subject, was, rule] = changedRule(before, after)
  const faults = [
    ...(rule.lossPercent > 0 ? [`${rule.lossPercent} % are lost`] : []),
    ...(rule.duplicatePercent > 0 ? [`${rule.duplicatePercent} % arrive twice`] : []),
  ]
  const { delayMinMs: min, delayMaxMs: max } = rule
  const delay = `take ${min === max ? min : `${min} to ${max}`} ms`
  const isMended = faults.length === 0 && max <= was.delayMaxMs
  const wasLossy = was.lossPercent > 0 || was.duplicatePercent > 0
  const title =
    rule.lossPercent > 0
      ? `${rule.lossPercent} % of messages ${subject} are lost`
      : `Messages ${subject} ${faults.length > 0 ? 'may arrive twice' : wasLossy ? 'are reliable again' : delay}`
  const pace = min === was.delayMinMs && max === was.delayMaxMs ? 'still' : 'now'
  const sentence = `Messages ${subject} ${pace} ${delay}, and ${faults.length === 0 ? 'none is lost at random' : listed(faults)}.`
  return { kind: isMended ? 'repair' : 'fault', title, sentence }
}

/** The links whose rule has changed, with their old and new rule. */
function changedRule(before: LinkRules, after: LinkRules): readonly [string, LinkRule, LinkRule] {
  if (digest(before.servers) !== digest(after.servers))
    return ['between servers', before.servers, after.servers]
  const keys = Object.keys({ ...before.single, ...after.single }).filter(
    (key) => digest(before.single[key]) !== digest(after.single[key]),
  )
  const [key] = keys
  if (key === undefined) return ['of clients', before.clients, after.clients]
  const usual = isBetweenServers(key) ? 'servers' : 'clients'
  const isSame = (other: string) => digest(after.single[other]) === digest(after.single[key])
  const subject =
    keys.length === 1
      ? `from ${key.split('>').map(peerName).join(' to ')}`
      : `on ${pairs(keys.filter(isSame))}`
  return [subject, before.single[key] ?? before[usual], after.single[key] ?? after[usual]]
}
