// Words for tracing and adding up, in German.
import { strong } from '../../../kit/phrase.tsx';
import type { Words } from '../../en/index.ts';

export const ledger: Words['custody']['ledger'] = {
  acts: {},
  next: 'Nächste Seite',
  heldBy: (name) => `Verwahrt von ${name}`,
  ownedBy: (name) => `Eigentum von ${name}`,
  kinds: {
    intake: 'Aufgenommen', found: 'Gefunden', received: 'Von anderen erworben', made: 'Hergestellt', held: 'Im Bestand', used: 'Verbraucht',
    disposed: 'Entsorgt', given: 'An andere übereignet', lost: 'Verloren', taken: 'Entwendet',
    'run-loss': 'Verarbeitungsverlust', corrected: 'Korrigiert', 'handed-over': 'Übergeben', entrusted: 'Treuhänderisch übernommen',
    returned: 'Zurückgegeben', 'given-up': 'Der Gemeinschaft überlassen', moved: 'Umgelagert', packed: 'Eingepackt', unpacked: 'Ausgepackt',
  },
  steps: {
    up: {
      split: (lot) => `Abgeteilt von Posten ${lot}`,
      merged: (lot) => `Zugang aus Posten ${lot}`,
      used: (lot) => `Aus Posten ${lot}`,
      made: () => 'In einem Durchlauf hergestellt',
    },
    down: {
      split: (lot) => `Abgeteilt als Posten ${lot}`,
      merged: (lot) => `Aufgegangen in Posten ${lot}`,
      used: () => 'In einem Durchlauf verarbeitet',
      made: (lot) => `Verarbeitet zu Posten ${lot}`,
    },
  },
  trace: {
    title: 'Herkunft und Verbleib',
    heading: (stuff) => ['Woher dieser ', strong(`Posten ${stuff}`), ' kam und wohin er ging'],
    how: 'Erfasst ist alles, was je in diesem Posten war, samt Korrekturen. Was einen Haufen verlässt, stammt anteilig aus allen Ladungen, '
      + 'die in diesem Moment darin sind. Durchläufe werden nach Gewicht aufgeteilt. Die Anteile sind also berechnet, nicht gewogen.',
    own: 'Sie sehen nur, was geschah, solange er Ihnen gehörte oder bei Ihnen war.',
    up: 'Herkunft',
    down: 'Verbleib',
    nothing: 'Es gibt nichts zu verfolgen: Die Buchung wurde gestrichen.',
    stepByStep: 'Schritt für Schritt',
    run: 'Durchlauf',
    firstLoad: (source) => `Erste Ladung: ${source}`,
    received: (name) => `Erhalten von ${name}`,
    given: (name) => `Weitergegeben an ${name}`,
    outOf: (amount) => `von insgesamt ${amount}`,
    more: (n, sums) => `Noch ${n}: ${sums}`,
    back: 'Zurück zur Übersicht',
  },
  books: {
    title: 'Geht die Rechnung auf?',
    yes: () => [strong('Ja.'), ' Für alles, was hereinkam, ist der Verbleib gebucht.'],
    no: () => [strong('Nein.'), ' Buchungen und Bestand stimmen nicht überein. Melden Sie das dem Betreiber dieses Dienstes.'],
    none: () => [strong('Es gibt noch nichts nachzurechnen.')],
    how: 'Je Material und Eigentümer müssen die Zugänge so groß sein wie Bestand und Abgänge zusammen, samt Korrekturen. '
      + 'Geprüft werden die Bücher. Was wirklich auf dem Hof liegt, zeigt nur eine Zählung.',
    own: 'Sie sehen nur, was Ihnen gehört oder gehört hat.',
    incoming: 'Zugänge',
    accounted: 'Verbleib',
    out: 'Das geht nicht auf.',
    owners: (n) => `${n} Eigentümer`,
  },
  movements: {
    title: 'Bewegungen',
    ofLot: 'Buchungen',
    order: 'Die neueste Buchung steht oben.',
    none: 'Hier gibt es keine Buchungen.',
    party: 'Eigentum oder verwahrt von',
    corrected: (kind) => `${kind} (Korrektur)`,
    counted: { found: 'Fund bei einer Zählung', lost: 'Fehlmenge bei einer Zählung' },
    offeredTo: (name) => `Angebot an ${name}`,
    balance: (amount) => `Stand ${amount}`,
    all: 'Alle Buchungen und Downloads',
    download: 'Herunterladen',
    epcis: 'Den ganzen Verlauf für andere Programme herunterladen (EPCIS 2.0)',
  },
  labels: {
    title: 'Etiketten drucken',
    how: 'Drucken Sie diese Seite mit 100 % auf A4. Ein Bogen hat 21 Etiketten zu 63,5 × 38,1 mm. Die neuesten Posten stehen vorn.',
    none: 'Es gibt keine Posten zu etikettieren.',
    choose: 'Den Bestand filtern, um andere Posten zu wählen',
  },
};
