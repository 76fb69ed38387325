// Why an erasure, or a request for one, is refused.
import { defineRejections } from '#kernel';

export const erasureRejections = defineRejections({
  NobodyToErase: [404, 'this person is not known here', 'Check the link, or look in the list of members.'],
  AlreadyErased: [409, 'this person has already been erased', 'You do not need to do anything.'],
  ErasureAlreadyRequested: [409, 'this erasure has already been requested', 'It is waiting for a steward.'],
  ErasureNotRequested: [
    409,
    'nobody is asking for this erasure',
    'The request may have been withdrawn or declined. Reload to see where things stand.',
  ],
  StillAMember: [
    409,
    'this person is still a member',
    'Members ask for erasure themselves, on My page. Somebody who cannot do that must be struck off first.',
  ],
  StillApplying: [409, 'this person has applied to join', 'Refuse the application first, on the list of members.'],
  StillRepresenting: [409, 'this person still acts for a party', 'End that first, on the party’s page.'],
});
