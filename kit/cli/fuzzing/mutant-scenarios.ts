import type { Rules } from '../../../src/raft/index'

/**
 * Scenarios for the rules that need an order of events, or a lost disk, that the fuzzers seldom or never draw. The
 * last line holds with the rule and fails without it.
 */
export const mutantScenarios: Partial<Record<keyof Rules, (isOn: boolean) => string>> = {
  changeAfterOwnTermCommit: (isOn) => `cluster S1 S2 S3 S4
opt singleFix=${isOn}
timeout S1
settle
put A x=1 @S1
settle
part S1|S2,S3,S4
conf S1 S1,S3,S4
timeout S2
settle
crash S1
part S1,S4|S2,S3
conf S2 S1,S2,S3
settle
restart S1
timeout S1 S1
settle
expect violation=none`,

  commitOnlyOwnTerm: (isOn) => `cluster S1 S2 S3
opt commitRule=${isOn ? 'paper' : 'naive'}
node S1 term=2 log=1
node S2 term=2
node S3 term=2 log=2 down=true
ready
timeout S1
settle
crash S1
restart S3
timeout S3 S3
settle
expect violation=none`,

  giveUpTransfer: (isOn) => `cluster S1 S2 S3
opt giveUpTransfer=${isOn}
timeout S1
settle
transfer S1>S2
drop TN
abort S1
put A x=1 @S1
settle
expect op.A=ok`,

  snapshotCarriesConfiguration: (isOn) => `cluster S1 S2 S3
spare S4 S5
opt noop=true snapshotCarriesConfiguration=${isOn}
timeout S1
settle
crash S3
joint S1 S1,S2,S3,S4,S5
settle
snapshot S1
restart S3
hb S1
settle
part S2,S3|S1,S4,S5
timeout S3
settle
expect broken=none`,

  confirmByNewRounds: (isOn) => `cluster S1 S2 S3
opt confirmByNewRounds=${isOn}
timeout S1
settle
put A x=1 @S1
deliver AE
hold AER S2>S1
settle
part S1|S2,S3
timeout S2
settle
put B x=2 @S2
settle
get C x @S1 mode=readindex
heal S2>S1
release
settle
expect lin=true`,

  leaseEndsWithTransfer: (isOn) => `cluster S1 S2 S3
opt sticky=true leaseEndsWithTransfer=${isOn}
timeout S1
settle
put A x=1 @S1
hb S1
settle
transfer S1>S2
deliver TN
part S1|S2,S3
settle
put B x=2 @S2
settle
get C x @S1 mode=lease
expect lin=true`,

  ignoreFormerMembers: (isOn) => `cluster S1 S2 S3
opt ignoreFormerMembers=${isOn}
timeout S1
settle
put A x=1 @S1
deliver AE
hold AER S3>S1
settle
conf S1 S1,S2
crash S3 lose=1
settle
conf S1 S1,S2,S3
release
settle
restart S3
hb S1
settle
expect S3.last=3`,

  sendNextBatch: (isOn) => `cluster S1 S2
opt maxAppendBytes=1 sendNextBatch=${isOn}
timeout S1
settle
put A x=1 @S1
put B x=2 @S1
settle
expect op.B=ok`,
}
