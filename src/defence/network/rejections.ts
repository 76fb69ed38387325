// Why marking a gate or checking a label is refused.
import { defineRejections } from '#kernel';

export const networkRejections = defineRejections({
  MayNotMarkGates: [403, 'only keepers and stewards can mark gates', 'Ask one of them.'],
  NotOurPlace: [422, 'this place belongs to an outsider', 'Choose a place of the community, a facility or a member.'],
  NoSuchLabel: [
    404,
    'no lot or container has this label',
    'Check the lot’s number or the container’s name. If it is right, ask a keeper before you let the load go.',
  ],
  LabelNotUnique: [409, 'several lots or containers have this number or name', 'Scan the label instead.'],
});
