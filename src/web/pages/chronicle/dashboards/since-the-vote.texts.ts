// Texts about where the material of a protocol or a barrier went.
import { message } from '#messages';

type Kind = 'protocol' | 'barrier';

export const since = {
  title: message<{ hasEnded: boolean }>('{hasEnded, select, true {Did it work?} other {Is it working?}}'),
  days: message<{ from: string; to: string | undefined }>(
    '{hasTo, select, true {{from} to {to}} other {Since {from}}}',
  ),
  stayedHere: 'Stayed here',
  of: message<{ whole: string; others: string }>('of {whole}{hasOthers, select, true {, plus {others}} other {}}'),
  partOf: message<{ part: string; whole: string }>('{part} of {whole}'),
  leftAgainst: 'Left against it',
  breaches: message<{ count: number }>('{count, plural, =1 {1 breach} other {# breaches}}'),
  lately: message<{ count: string; days: number }>('{count} in the last {days} days'),
  refusedInside: 'Refused among ourselves',
  refusedLately: message<{ who: 'outside' | 'inside'; days: number }>(
    'Refused {who, select, inside {among ourselves } other {}}in {days} days:',
  ),
  otherBreaches: 'Breach, not in these figures',
  reports: { waiting: 'Unconfirmed report', declined: 'Declined report' },
  reported: 'Reported to have left',
  withOutsiders: 'Held by outsiders',
  ofFormerMembers: 'Owned by former members',
  ofStock: message<{ part: string; whole: string }>('{part} of the {whole}'),
  wentUncovered: 'Outsiders got',
  coveredLater: 'Covered later',
  later: message<{ materials: string; from: string }>('<capital>{materials}</capital>, only since {from}'),
  noLongerCovered: 'No longer covered',
  dropped: message<{ materials: string; day: string }>('<capital>{materials}</capital>, since {day}'),
  leftBefore: 'Left before it took effect',
  /** Follows an amount. */
  waited: message<{ materials: string; when: string }>('of {materials}, from the day of the decision until {when}'),
  exact: 'Exact figures, and who holds it',
  latestRefusals: 'The latest refusals',
  group: message<{ materials: string; from: string; to: string | undefined }>(
    '{hasTo, select, true {Covered from {from} to {to}, then dropped: {materials}} other {Since {from}: {materials}}}',
  ),
  none: 'We had none in that time.',
  named: {
    withFacilities: message<{ name: string }>('held by {name}, for us or for others'),
    ofFormerMembers: message<{ name: string }>('of which {name}, who has left, owns'),
  },
  used: 'Used, sorted or processed',
  rejects: 'rejects from that work, disposed of',
  ofWhichWithMembers: 'of which members hold',
  ofWhichWithOutsiders: 'of which outsiders hold',
  stillHere: 'Still here',
  ofWhichReported: 'of which reported to have left',
  ofWhichAgainst: message<{ kind: Kind }>('of which against this {kind, select, barrier {barrier} other {protocol}}'),
  ofWhichAllowed: 'of which not against it',
  whole: 'All that we had',
  method:
    'This counts each material from the moment at which it was covered, until the moment at which that ended. It includes what our members, former members and facilities own.',
  notCovered: 'Not covered',
  aboutNotCovered: message<{ kind: Kind }>(
    '“Not covered” lists up to five materials that were added later, and that this {kind, select, barrier {barrier} other {protocol}} did not name when they went out. Their amounts are in no other figure.',
  ),
};
