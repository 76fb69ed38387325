// Texts that tell a member whether they may have a lot.
import { message } from '#messages';

export const mayITake = {
  title: 'May I take it?',
  keepTitle: 'May I keep it?',
  all: 'Yes, if a keeper agrees.',
  upTo: message<{ amount: string }>('Yes, up to {amount}, if a keeper agrees.'),
  ask: message<{ names: string }>('Ask {names} to hand it over to you.'),
  noKeeper: 'Nobody is a keeper at the moment. Any member can propose one under Decisions.',
  notNow: 'Not now.',
  onHold: 'Not while it is on hold.',
  onOffer: 'Not now: it is on offer to somebody else.',
  elsewhere: message<{ name: string }>('Not now: {name} has it.'),
  notOurs: message<{ name: string }>('It is not the community’s to give. Ask its owner, {name}.'),
  forbidden: message<{ title: string }>('No. “{title}” does not allow it.'),
  forPurpose: message<{ title: string }>('Only for a purpose that has a share under “{title}”.'),
  otherMeasure: 'No. It is rationed, and no ration is measured like this lot.',
};
