// Texts that explain why a protocol refused an action, and what the reader can do next.
import { message } from '#messages';

export const refused = {
  title: {
    untouchable: 'It stays here',
    'certified-keeper': 'Somebody else has to take it over',
    'two-person': 'Somebody else has to confirm it first',
    dwell: 'Something else has to leave first',
    allocation: 'The shares do not allow this',
    ration: 'The ration does not allow this',
    'barrier-response': 'It is blocked for now',
    reporting: 'A report is missing',
  },
  heading: 'Refused',
  what: message<{ goods: string; party: string }>('Refused: {goods} for {party}'),
  change: 'Change what you entered',
  foreseen: 'This will be refused, and recorded as a blocked offer.',
  expelled: {
    title: message<{ name: string }>('{name} was expelled'),
    vote: message<{ title: string }>('Vote: {title}'),
    says: message<{ name: string }>('We have voted to expel {name}, so it cannot get any more material.'),
    way: 'The material can go to somebody else.',
    foreseen: 'This will be refused.',
    group: 'Expelled by a vote',
    option: message<{ name: string }>('{name} (expelled)'),
  },
  barrier: 'A barrier keeps it here',
  barredBuyer: message<{ name: string | undefined }>(
    '{hasName, select, true {{name}} other {This buyer}} may not get this',
  ),
  notPrivately: message<{ names: string }>(
    'Make sure that this is not for {names}. A vote bars them, also as a private buyer.',
  ),
  rule: message<{ title: string }>('Protocol: {title}'),
  vote: 'See the vote',
  check: 'Check the count',
  now: 'What you can do now',
  several: 'There is more than one reason, so you may need more than one of these steps.',
  /** The reader may be the giver, the recipient or a keeper, so these do not assume which. */
  remedies: {
    'offer-inside': 'It can be offered inside the community.',
    'other-recipient': 'It can be offered to somebody else whom the protocol allows.',
    'other-holder': 'Its owner and its holder must be parties that the protocol allows, such as the community.',
    'custody-only': 'The recipient may hold it, as long as its owner stays the same.',
    'name-purpose':
      'It can be given for one of the purposes in the protocol. Start from the lot’s page, and choose one under “What is it for?”',
    'smaller-amount': 'A smaller amount would still be allowed.',
    'wait-for-quota': 'Wait until earlier handovers no longer count towards the quota.',
    'wait-for-ration': 'Wait until earlier handovers no longer count towards the ration.',
    'other-measure': 'No ration is measured like this lot. Choose another lot, or propose a ration in its unit.',
    'wait-for-yield': 'Wait until more comes in. The share grows with it.',
    'actor-with-role': 'Ask somebody who has that role to do this. To act for the community, they must be a keeper.',
    'recipient-with-role': 'It can be offered to a member who has that role.',
    'second-person':
      'Ask somebody with that role to confirm the offer on the lot’s page. It cannot be whoever offers or accepts it.',
    'pass-on-overdue': 'Whoever is to hold it must first pass on what they have kept for too long.',
    'file-report': 'Whoever is to hold it must first file their report.',
    'wait-for-lockout': 'Wait until this party is no longer shut out.',
    'wait-for-barrier': 'Wait until the barrier ends.',
  },
  carried: message<{ title: string; materials: string; when: string | undefined }>(
    'A vote has passed “{title}”, which covers {materials}. It {hasWhen, select, true {takes effect on {when} at the earliest} other {is not in force yet}}. Until then, it refuses nothing new.',
  ),
  soldInWait: message<{ title: string; when: string }>(
    'This left after a vote had passed “{title}”, but before that took effect on {when}. It is no breach of that protocol.',
  ),
  proposeChange: 'If you think the protocol is wrong, any member can propose a change.',
  proposeLifting: 'Any member can propose lifting the barrier.',
  seen: 'Members can see that you asked.',
};
