import type { PicturePart } from './picture-parts'

/** What the language reference says of each part of a picture. */
export const picturePartWords: Readonly<Record<PicturePart, string>> = {
  ring: 'the servers, their faults and their clients; without them, the logs get the whole picture',
  logs: 'the logs; without them, the rows show roles, timers and votes',
  roles: 'the crown, and the words and colours of the roles',
  terms: 'the terms of servers, messages and entries',
  timers: 'the election timers',
  links: 'the links between the servers',
  messages: 'the messages that are still in flight when the step has been played',
  names: 'the names of messages, such as RequestVote; without them, messages have plain words',
  commit: 'which entries are committed',
  values: 'the values in the state machines',
  members: 'the voters',
  verdict: 'whether the safety rules hold',
  tally: 'the votes of a leader; those of a candidate are always drawn',
  copies: 'how many servers hold the entry at `look`, or else the leader’s last entry',
  indexes: 'the leader’s nextIndex and matchIndex',
  fields: 'the fields of the message at `look`, against the log of its receiver',
  applied: 'each server’s commitIndex and lastApplied',
  serials: 'serial numbers, without the session tables',
  sessions: 'serial numbers and session tables',
  snapshot: 'the contents of a snapshot',
  lease: 'the leader’s lease',
  history:
    'the requests of the clients, and their answers; without ring and logs, they get the whole picture',
  futures: 'which entries are safe, and which can be lost (_What is safe?_)',
  timing: 'sliders for timeout and delay, in place of the picture',
}
