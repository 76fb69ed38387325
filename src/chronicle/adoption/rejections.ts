// Why another community's protocol cannot be read or matched.
import { defineRejections } from '#kernel';

export const adoptionRejections = defineRejections({
  NotAProtocolAddress: [
    422,
    'this is not the address of a protocol',
    'Open the protocol on the other community’s site, and copy the address of that page.',
  ],
  NotAProtocolFile: [
    422,
    'this is not a protocol file, or it is incomplete',
    'Download the file again from the protocol’s page, and choose it without changing it.',
  ],
  ProtocolNotUnderstood: [
    422,
    'this protocol comes from a newer version of Biolithic, or its file was edited',
    'Ask whoever runs this service to update it, or write the protocol as a new proposal.',
  ],
  MatchMissing: [422, 'some materials or parties have not been matched', 'Match each one, or choose to leave it out.'],
  PartyMatchedTwice: [
    422,
    'one of our parties takes the place of two of theirs',
    'Choose another party for one of them, or leave it out.',
  ],
  NothingLeftToAdopt: [
    422,
    'with these choices, none of the clauses would apply to anything',
    'Match at least one clause’s materials and parties to ours.',
  ],
});
