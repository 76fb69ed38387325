// Why a neighbour cannot be added or removed.
import { defineRejections } from '#kernel';

export const neighbourRejections = defineRejections({
  AlreadyNeighbour: [
    409,
    'this community is already a neighbour',
    'If it has moved, remove it and then add its new address.',
  ],
  OwnAddress: [422, 'this is your own community’s address', 'Enter the address of another community.'],
  NoSuchNeighbour: [404, 'this community is not a neighbour', 'It may already have been removed.'],
});
