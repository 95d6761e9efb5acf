const removed =
  '(truncated|omitted|skipped|skipping|dropped|suppressed|removed|elided|cut|snip(ped)?)'
const cutNotices = [
  `\\b(output|log|lines?|bytes|characters|messages) ((was|were|is|has|have|been) )*${removed}\\b`,
  `\\b${removed}:? [\\d,.]+ ?(lines|bytes|characters|messages|[km]i?b)\\b`,
  `\\d more lines\\b`,
  `^\\W*${removed}\\W*$`,
  `^[[(<;# ]*(\\.{3}|…)[\\])> ]*$`,
]
const cutNotice = new RegExp(cutNotices.join('|'), 'i')
/** No verdict needs the lines of Jepsen's nemesis. */
const onlyNemesis = new RegExp(
  `^\\W*(the |all |\\d+ )?nemesis lines? (were |was )?${removed}\\W*$`,
  'i',
)

/** Whether a line is what CI or a person leaves in place of others. A database's error about its own log is not. */
export function isCutNotice(line: string): boolean {
  return (
    line.length < 500 &&
    cutNotice.test(line) &&
    !/\w(Exception|Error)\b|\braft\b|\bindex\b/.test(line) &&
    !onlyNemesis.test(line)
  )
}

/** The same among a Raft's own output, which may well tell of a log that is truncated, or of messages that are dropped. */
export function isCutNoticeInTrace(line: string): boolean {
  if (!isCutNotice(line)) return false
  if (/\blines\b|\[(\.{3}|…)\]/i.test(line)) return true
  const [phrase = ''] = cutNotice.exec(line) ?? []
  return /\b(lines?|output|snip(ped)?|suppressed)\b|^\W*\[.*\]\W*$/i.test(phrase)
}
