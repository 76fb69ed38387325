// Texts for packing lots into containers.
import { message, sentence, type Link } from '#messages';
import { containersEvents } from './event.texts.ts';

export const containers = {
  ...containersEvents,
  title: 'Containers',
  heading: sentence('Lots in a container <b>move as one.</b>'),
  none: 'There are no containers yet.',
  older: 'Older containers',
  numbered: message<{ number: string }>('Container {number}'),
  holds: sentence<{ link: Link; name: string; count: number }>(
    '<link><b>{name}</b></link>{count, plural, =0 { is empty.} =1 { holds 1 lot.} other { holds {count} lots.}}',
  ),
  stands: message<{ place: string; holder: string }>('At {place}, held by {holder}.'),
  packedIn: sentence<{ link: Link; name: string }>(
    'It is packed in <link><b>{name}</b></link> and moves only with that container.',
  ),
  offeredIn: message<{ name: string }>('It is offered together with everything else in {name}.'),
  pack: {
    title: 'Pack a new container',
    heading: sentence<{ name: string | undefined }>(
      'What goes into <b>{hasName, select, true {{name}} other {the new container}}</b>?',
    ),
    search: 'Number, material or place',
    lots: 'Lots to pack',
    none: 'No lots found that you can pack. Try another search.',
    many: 'These are the newest. Search to find others.',
    name: 'Name of the container',
    nameHint: 'It goes on the label: “Pallet 12”, for example.',
    place: 'Where is it?',
    act: 'Pack',
  },
  inside: 'Inside',
  add: 'Add lots',
  unpack: 'Take out',
  unpackAll: 'Unpack all',
  unconfirmed: 'A second person must confirm this handover on the lot’s page.',
  move: { title: 'Move it', to: 'To which place?', act: 'Move' },
  custody: 'Custody only',
  ownership: 'Custody and ownership',
  atOnce: 'A recipient without an account gets the lots at once, and the container is empty again. Prices come next.',
  offer: 'Offer the container',
  accept: 'Accept everything',
  stays: 'Where it is now',
};
