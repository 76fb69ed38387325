// What the record and My page say about this feature's events.

export const containersEvents = {
  acts: {
    ContainerRegistered: 'Added a container',
    ContainerMoved: 'Moved a container',
    ContainerOffered: 'Offered a container',
    ContainerAccepted: 'Accepted a container',
    LotPacked: 'Packed or unpacked a lot',
  },
};
