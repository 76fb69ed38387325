import { defineRejections } from '#kernel';

export const containerRejections = defineRejections({
  NoSuchContainer: [404, 'this container could not be found', 'Check the link, or look for it in the list.'],
  NoLotChosen: [422, 'no lot was chosen', 'Choose at least one lot.'],
  ContainerIsEmpty: [409, 'this container is empty', 'Pack a lot into it before you offer it.'],
  ContainerIsFull: [422, 'a container holds at most 200 lots', 'Merge some of the lots, or use another container.'],
  NotInContainer: [409, 'this lot is not in this container', 'Reload to see what is inside.'],
  ContainerHasOneHolder: [
    422,
    'all lots in a container must have the same holder',
    'Hand the lot over first, or use another container.',
  ],
  ContainerOfferBroken: [
    409,
    'the offer has ended for one of the lots, and a container is only accepted whole',
    'Decline the offer, and ask the holder for a new one.',
  ],
});
