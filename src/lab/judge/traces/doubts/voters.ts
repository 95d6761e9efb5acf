import type { Doubt } from '../doubt'
import { label } from '../rules/citations'
import type { Knowledge } from '../rules/knowledge'

/**
 * Doubts the findings that count a majority, if the first of them would vanish without the servers that seem not to
 * vote. A candidate asks all voters, so a server that it leaves out, but that takes part in the run, may be a
 * learner or may join later. A leader that asks no server at all is more often faulty than alone, so then only the
 * servers that boot later are left out.
 */
export function doubtVoters(run: Knowledge): Doubt[] {
  if (run.shortfall === null) return []
  const { node, term, count, line } = run.shortfall
  const asked = run.server(node).asked.get(term)
  function mayNotVote(name: string): boolean {
    const server = run.servers.get(name)
    if (server === undefined) return false
    return asked === undefined ? server.joinLine > line : !asked.has(name)
  }
  const others = [...run.members].filter((name) => name !== node && mayNotVote(name))
  const voters = run.members.size - others.length
  if (others.length === 0 || count <= voters / 2) return []
  return [
    {
      text: `Line ${line}: ${label(node)} has no majority of all ${run.members.size} servers, but it never asks ${others.map(label).join(' or ')} for a vote in term ${term}. If some servers are learners or join later, write "membersChange": true in the start line. If all are voters from the start, write "membersChange": false.`,
      undermines: 'fixed-voters',
      unlessVouched: 'fixed-voters',
      from: line,
      allowsPass: true,
    },
  ]
}
