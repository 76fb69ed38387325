// What pages and the record say about a restore from a backup.
import { message, sentence, type Link } from '#messages';

export const restores = {
  title: 'The record was restored from a backup',
  gap: message<{ upTo: string; at: string }>(
    'It is complete up to {upTo}. Anything entered between then and {at} is lost.',
  ),
  checkOwn: sentence<{ link: Link }>(
    'Check your ballots and whatever else you entered, and do it again. A vote that would end within two days of the restore is extended at its deadline. If you signed out a phone in that time, check <link>your devices</link>.',
  ),
  checkOffice:
    'Stewards: check admissions, suspensions, removals and erasures too, and ask each keeper to open the yard on their phone.',
  checkPaydays: sentence<{ link: Link }>(
    'Check <link>the paydays</link> too. One that was paid in that time is lost, and would be paid again. Enter its loads and sales, and record it again without paying, before you enter anything newer.',
  ),
  checkBallot: 'If you voted in that time, vote again. A second ballot only replaces the first.',
  acts: { BackupRestored: null },
  recordSentences: { BackupRestored: 'The record was restored from a backup. What was entered after {upTo} was lost.' },
};
