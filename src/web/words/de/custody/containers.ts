// Words for packing lots, in German.
import { strong } from '#web/kit/phrase.tsx';
import type { Words } from '../../en/index.ts';

export const containers: Words['custody']['containers'] = {
  acts: {
    ContainerRegistered: 'Einen Behälter angelegt',
    ContainerMoved: 'Einen Behälter umgelagert',
    ContainerOffered: 'Einen Behälter angeboten',
    ContainerAccepted: 'Einen Behälter angenommen',
    LotPacked: 'Einen Posten ein- oder ausgepackt',
  },
  title: 'Behälter',
  heading: ['Posten in einem Behälter ', strong('bleiben zusammen.')],
  none: 'Es gibt noch keine Behälter.',
  older: 'Ältere Behälter',
  holds: (link, name, n) => [link(name, 'strong'), n === 0 ? ' ist leer.' : ` enthält ${n} Posten.`],
  stands: (place, holder) => `Ort: ${place}. Verwahrt von ${holder}.`,
  packedIn: (link, name) => [
    'Der Posten ist in ',
    link(name, 'strong'),
    ' verpackt und wird nur mit diesem Behälter bewegt.',
  ],
  offeredIn: (name) => `Der Posten wird zusammen mit allem anderen in ${name} angeboten.`,
  pack: {
    title: 'Neuen Behälter packen',
    heading: (name) => ['Was kommt in ', strong(name ?? 'den neuen Behälter'), '?'],
    search: 'Nummer, Material oder Ort',
    lots: 'Posten zum Einpacken',
    none: 'Keine Posten gefunden, die Sie einpacken können. Ändern Sie die Suche.',
    many: 'Das sind die neuesten. Weitere finden Sie über die Suche.',
    name: 'Name des Behälters',
    nameHint: 'Er steht auf dem Etikett, zum Beispiel „Palette 12“.',
    place: 'Wo steht er?',
    act: 'Einpacken',
  },
  inside: 'Inhalt',
  add: 'Posten hinzufügen',
  unpack: 'Auspacken',
  unpackAll: 'Alles auspacken',
  unconfirmed: 'Eine zweite Person muss die Übergabe auf der Seite des Postens bestätigen.',
  move: { title: 'Umlagern', to: 'An welchen Ort?', act: 'Umlagern' },
  custody: 'Nur die Verwahrung',
  ownership: 'Verwahrung und Eigentum',
  offer: 'Behälter anbieten',
  accept: 'Alles annehmen',
  stays: 'Am bisherigen Ort',
};
