// The map of places, and its gates.
import type { Words } from '../en/index.ts';
import { count, first, spelled } from './grammar.ts';

export const network: Words['network'] = {
  title: 'Das Netzwerk',
  onTheMap: 'Zur Karte',
  moved: (n, shown) => `${shown} ${count(n, 'Ladung wurde', 'Ladungen wurden')} zwischen unseren Orten bewegt.`,
  noLoads: 'Zwischen unseren Orten wurde noch keine Ladung bewegt.',
  barriers: (n) =>
    n === 0 ? 'Es gilt keine Sperre.' : `${first(spelled(n))} ${count(n, 'Sperre gilt', 'Sperren gelten')}.`,
  noPlaces: {
    title: 'Auf der Karte gibt es noch keine Orte',
    how: 'Legen Sie die Höfe, Schuppen und Tore an, an denen Ihr Material liegt. Die Karte zeichnet dann einen Faden für jede Ladung, die dazwischen bewegt wird.',
  },
  map: {
    label: 'Karte unserer Orte. Die Liste darunter enthält dieselben Angaben.',
    skip: 'Karte überspringen',
    threads: (n, shown) =>
      n === 1
        ? 'Jeder Faden ist eine Ladung, die diesen Weg genommen hat.'
        : `Jeder Faden steht für bis zu ${shown} Ladungen auf diesem Weg.`,
    noThreads: 'Sobald ein Posten von einem Ort zu einem anderen gebracht oder übergeben wird, wächst hier ein Faden.',
    roads: 'Die roten Zweige sind die Wege, die durch ein Tor hinausführen. Sie stehen nicht für Ladungen.',
    rings:
      'Ein grüner Ring zeigt, wo eine Sperre alles schützt, ein gestrichelter Ring, wo sie einen Teil der Posten schützt.',
    busiest: (drawn, all) =>
      `Die Karte zeigt ${drawn} von ${all} Orten: zuerst Tore, dann die meistgenutzten. In der Liste stehen alle.`,
    choose: (place) => `${place} auswählen`,
    leaveOut: (place) => `${place} abwählen`,
  },
  protect: {
    title: 'Mit einer Sperre schützen',
    how: 'Wählen Sie Orte auf der Karte oder in der Liste. Die dort gelagerten Materialien werden in eine Sperre eingetragen, damit sie nicht an Außenstehende gehen.',
    nothing: (places) => `Sie haben ${places} gewählt. Dort lagert nichts. Wählen Sie einen anderen Ort.`,
    stored: (places, materials) => `Sie haben ${places} gewählt. Dort gelagert: ${materials}.`,
    everywhere: 'Eine Sperre gilt für diese Materialien überall, nicht nur an den gewählten Orten.',
    clear: 'Auswahl aufheben',
    all: 'Alle Sperren',
  },
  list: {
    title: 'Orte',
    gate: 'Tor',
    covered: { all: 'geschützt', some: 'teilweise geschützt' },
    stores: (materials) => `Gelagert: ${materials}.`,
    empty: 'Hier lagert nichts.',
    routes: (places) => `Ladungen von und nach: ${places}.`,
    more: (n) => `${n} weitere`,
    choose: 'Auswählen',
    leaveOut: 'Abwählen',
    toBarrier: 'Gewählte Orte schützen',
  },
  gates: {
    title: 'Tore',
    none: 'Noch ist kein Ort als Tor markiert. An einem Tor kommt Material herein und geht hinaus.',
    place: 'Neues Tor',
    mark: 'Als Tor markieren',
    unmark: 'Tor-Markierung entfernen',
    who: 'Lagerhalter und Verwalter können einen Ort als Tor markieren.',
  },
  check: {
    title: 'Ladung am Tor prüfen',
    question: 'Darf das hinaus?',
    about:
      'Scannen Sie das Etikett eines Postens oder Behälters, oder tippen Sie es ab. Die Prüfung wird nicht aufgezeichnet.',
    answers: { yes: 'Ja', no: 'Nein', wait: 'Warten' },
    grounds: {
      free: 'Nichts spricht dagegen. Ein Lagerhalter muss vorher noch die Übergabe eintragen.',
      offered: (party) =>
        `Der Posten ist ${party} angeboten und darf mitgenommen werden. Die Übergabe muss noch abgeschlossen werden.`,
      handedOver: (party) => `Der Posten wurde an ${party} übergeben.`,
      notForSale:
        'Er darf transportiert oder gelagert, aber nicht verkauft werden. Lassen Sie einen Lagerhalter das Angebot eintragen, und prüfen Sie erneut.',
      depends:
        'Möglicherweise dürfen ihn nicht alle Außenstehenden bekommen. Geben Sie an, wer ihn mitnimmt, und prüfen Sie erneut.',
    },
    emptyContainer: 'Laut den Büchern ist dieser Behälter leer. Sehen Sie hinein, bevor er hinausgeht.',
    taker: 'Wer nimmt es mit?',
    anybody: 'Jemand anderes von außen',
    again: 'Erneut prüfen',
    scan: 'Etikett scannen',
    scanNext: 'Nächstes Etikett scannen',
    foreign:
      'Dieser QR-Code gehört zu keinem Posten oder Behälter. Versuchen Sie einen anderen oder tippen Sie das Etikett ab.',
    label: 'Nummer des Postens oder Name des Behälters',
    submit: 'Prüfen',
  },
  recordSentences: {
    'GateMarked gate=true': '{actor} hat {name} als [Tor](/network) markiert.',
    GateMarked: '{actor} hat vermerkt, dass {name} kein [Tor](/network) mehr ist.',
  },
};
