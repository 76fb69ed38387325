// What the record and My page say about this feature's events.

export const containersEvents = {
  acts: {
    ContainerRegistered: 'Added a container',
    ContainerMoved: 'Moved a container',
    ContainerOffered: 'Offered a container',
    ContainerAccepted: 'Accepted a container',
    LotPacked: 'Packed or unpacked a lot',
  },
  recordSentences: {
    ContainerRegistered: '{actor} added the container {container} at {location}.',
    ContainerMoved: '{actor} moved the container {container} to {location}.',
    ContainerOffered: '{from} offered the container {container} to {to}.',
    ContainerAccepted: '{to} accepted the container {container} from {from}.',
    'LotPacked container=null': 'Lot {lot} was taken out of its container.',
    LotPacked: 'Lot {lot} was packed into the container {container}.',
  },
};
