// Texts for giving protocols to other communities, and for adopting theirs.
import { message } from '#messages';

export const adoption = {
  title: 'Adopt a protocol',
  unnamed: {
    facility: message<{ number: number }>('Facility {number}'),
    external: message<{ number: number }>('Outside party {number}'),
    carrier: message<{ number: number }>('Carrier {number}'),
  },
  origin: {
    from: message<{ community: string }>('Based on a protocol from {community}.'),
    model: 'Based on one of Biolithic’s model protocols.',
    see: message<{ site: string }>('Read the original at {site}'),
  },
  share: {
    link: 'Share with other towns',
    of: message<{ community: string }>('A protocol of {community}'),
    wasInForce: message<{ start: string; end: string }>('Was in force from {start} to {end}'),
    numbered: 'Some parties are numbered instead of named. Whoever adopts the protocol chooses their own.',
    effect: 'What it has done',
    noRefusals: 'It has not had to refuse anything yet.',
    deniedOffers: message<{ count: number; formatted: string }>(
      'It has blocked {formatted} {count, plural, =1 {offer} other {offers}}.',
    ),
    refused: message<{ count: number; attempts: string; partyCount: number; parties: string }>(
      'It has refused {attempts} {count, plural, =1 {siphon attempt} other {siphon attempts}} by {parties} {partyCount, plural, =1 {party} other {parties}}.',
    ),
    totalsPrivate: 'This community does not publish totals, so the protocol’s effect is not shown.',
    makePublic: 'Propose changing that in the charter',
    adopt: 'Adopt it in your town',
    how: message<{ page: string; link: string }>(
      'In your own community’s Biolithic, open “{page}” and choose “{link}”. Give it this address or the file. You then match the materials to yours, see whom it would have refused, and vote.',
    ),
    address: 'Address of this protocol',
    download: 'Download the file',
  },
  offer: {
    title: 'Borrow a good protocol',
    hint: 'Start from another town’s protocol, or from a model.',
    another: 'Or adopt another town’s protocol',
    instead: 'Or start from a model:',
  },
  models: { title: 'Start from a model' },
  start: {
    lead: 'Start from a protocol that works elsewhere. It applies only once we have voted for it.',
    another: 'From another town',
    address: 'Address of the protocol',
    addressHint: 'Open the protocol on the other town’s site, and copy the address of that page.',
    fetch: 'Fetch the protocol',
    byFile: 'I have its file instead',
    file: 'Protocol file',
    read: 'Read the file',
  },
  matching: {
    materials: 'Which of our materials are these?',
    wasteCode: message<{ code: string }>('Waste code {code}'),
    add: message<{ material: string }>('Add “{material}” to our catalogue'),
    leaveOut: 'Leave it out',
    parties: 'Which of our parties take their place?',
    partiesHint: 'The protocol names these parties of the other town.',
    noneYet: {
      facility: 'We have no facility yet. A steward can register one.',
      outsider: 'We have no outside party yet. A steward or keeper can register one.',
    },
    act: 'Continue',
    next: 'Next you see our version and anything that was left out. You can still change it there.',
  },
  adapt: {
    protocol: 'Open a clause to change its materials or exceptions, and say why we need it.',
    model: 'This model covers all materials. To choose only some, or to make exceptions, open its clause.',
  },
  leftOut: {
    title: 'Not carried over',
    whole: 'This whole clause is left out, because nothing remains for it to apply to.',
    without: message<{ names: string }>('Our version leaves out {names}.'),
    mandate: message<{ protocol: string }>('the exemption that depends on their protocol “{protocol}”'),
    expiry: 'The original has an expiry date. Ours has none unless you enter a last day below.',
    there: message<{ clause: string }>('The original says: {clause}'),
  },
};
