import { allRules, defaultRaftOptions, type RaftOptions } from '../../raft/index'
import { defaultLinks } from '../../server/links'
import { s1, s2, s3 } from '../../server/testing/servers'
import type { RunHeader } from '../record'

/** Figure 2 without extensions: every server whose timer fires campaigns, and no vote request is ignored. */
export const plainOptions: RaftOptions = {
  ...defaultRaftOptions,
  preVote: false,
  checkQuorum: false,
  sticky: false,
}

/** An ordinary run of three servers. */
export const plainHeader: RunHeader = {
  format: 1,
  build: 'test',
  run: 'test',
  parent: null,
  seed: 1,
  servers: [s1, s2, s3],
  spares: [],
  options: plainOptions,
  rules: allRules,
  links: defaultLinks,
  image: null,
}
