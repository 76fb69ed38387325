// Texts about where the material of a protocol or a barrier went.
import { message, sentence, type Link } from '#messages';

type Kind = 'protocol' | 'barrier';

export const since = {
  title: 'Since the vote',
  had: sentence<{ from: string; to: string | undefined; whole: string | undefined; materials: string }>(
    '{hasTo, select, true {From {from} to {to} we had} other {Since {from} we have had}} {hasWhole, select, true {<b>{whole}</b> of} other {no}} {materials}.',
  ),
  anyMaterial: 'material',
  outcome: sentence<{
    kind: Kind;
    hasEnded: boolean;
    isOne: boolean;
    here: string | undefined;
    against: string | undefined;
  }>(
    '<b>{hasHere, select, true {{here}} other {None of it}}</b> {hasEnded, select, true {stayed here} other {{hasHere, select, true {{isOne, select, true {is} other {are}}} other {is}} still here}}{hasAgainst, select, true {, and <b>{against}</b> left against this {kind, select, barrier {barrier} other {protocol}}} other {}}.',
  ),
  reported: message<{ amount: string }>(
    'Our stock still includes {amount} reported to have left, until that is confirmed.',
  ),
  otherBreaches: message<{ kind: Kind; goods: string }>(
    'Earlier, or as a product, {goods} left against this {kind, select, barrier {barrier} other {protocol}}. That is not in these figures.',
  ),
  rest: message<{ amount: string; isFurther: boolean }>(
    '{isFurther, select, true {Another {amount} went in other ways} other {{amount} went in the ways below}}.',
  ),
  ofFormerMembers: message<{ amount: string }>('People who have left own {amount} of what is here.'),
  waited: message<{ amount: string; materials: string }>(
    'While the vote on {materials} waited to take effect, another {amount} went to outsiders.',
  ),
  wentUncovered: message<{ goods: string }>('Outsiders also got {goods}, which it did not cover.'),
  later: message<{ materials: string; from: string }>('It has covered {materials} only since {from}.'),
  dropped: message<{ materials: string }>('It no longer covers {materials}.'),
  group: message<{ materials: string; from: string; to: string | undefined }>(
    '{hasTo, select, true {Covered from {from} to {to}, then dropped: {materials}} other {Since {from}: {materials}}}',
  ),
  none: 'We had none in that time.',
  wait: sentence<{ link: Link; amount: string; from: string; start: string }>(
    'The vote ended on {from}, and took effect on {start}. In between, <link>{amount}</link> went to outsiders. That is no breach of this decision, and is not in the figures below.',
  ),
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
    'This counts each material for the whole of every day on which it was covered, even the first and the last. It includes what our members, former members and facilities own.',
  notCovered: 'Not covered',
  aboutNotCovered: message<{ kind: Kind }>(
    'These materials were added later, and this {kind, select, barrier {barrier} other {protocol}} did not name them when they went out. These amounts are not in the figures above.',
  ),
};
