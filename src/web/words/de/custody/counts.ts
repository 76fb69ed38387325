// Words for counting stock, in German.
import { strong } from '#web/kit/phrase.tsx';
import type { Words } from '../../en/index.ts';

export const counts: Words['custody']['counts'] = {
  acts: { PlaceCounted: 'Bestand gezählt', CountedLotReviewed: 'Eine Zählung geprüft' },
  title: 'Inventur',
  heading: ['Zählen Sie, ', strong('was wirklich da ist.')],
  all: 'Alle Zählungen',
  none: 'Bisher wurde nichts gezählt.',
  older: 'Ältere Zählungen',
  by: (who, when) => `Gezählt von ${who} am ${when}`,
  start: {
    title: 'Bestand zählen',
    noPlace: 'Zuerst einen Ort anlegen',
    place: 'An welchem Ort?',
    when: 'Wann haben Sie gezählt?',
    whenHint: 'Lassen Sie das Feld leer, wenn Sie jetzt zählen.',
    act: 'Zählliste öffnen',
  },
  sheet: {
    heading: (place) => [strong(`${place}:`), ' Wie viel ist da?'],
    how: (when) =>
      `Tragen Sie den Stand vom ${when} ein, oder 0, wenn ein Posten fehlt. Posten ohne Eintrag bleiben unverändert.`,
    heap: 'Haufen aus mehreren Ladungen',
    empty: 'An diesem Ort verwahren Sie keine Posten.',
    act: 'Zählung eintragen',
    next: (sheet) => `Eintragen und weiter zu Liste ${sheet}`,
    number: (sheet, sheets) => `Liste ${sheet} von ${sheets}.`,
    soFar: (counted, all) => `Bisher eingetragen: ${counted} von ${all} Posten.`,
    unlisted: 'Etwas aufnehmen, das nicht auf der Liste steht',
  },
  late: {
    loads: (n, when, amount) =>
      `Die Zählung am ${when} ergab für diesen Haufen ${amount}. ${n === 1 ? 'Die Ladung hat' : `${n} Ladungen haben`} ein früheres Datum.`,
    question: (n) => `${n === 1 ? 'Lag die Ladung' : 'Lagen die Ladungen'} bei der Zählung schon auf dem Haufen?`,
    yes: 'Ja, die gezählte Menge bleibt',
    no: 'Nein, zur gezählten Menge hinzufügen',
  },
  refusedFor: (lot) => `Es liegt an ${lot}.`,
  result: (place, differing) =>
    differing === 0
      ? [`${place}: `, strong('Zählung und Bücher stimmen überein.')]
      : [
          `${place}: `,
          strong(differing === 1 ? '1 Posten weicht' : `${differing} Posten weichen`),
          ' von den Büchern ab.',
        ],
  partlyMatches: (place, counted) => [
    `${place}: `,
    strong(counted === 1 ? 'Der eine gezählte Posten stimmt' : `Die ${counted} gezählten Posten stimmen`),
    ' mit den Büchern überein.',
  ],
  coverage: (counted, left) =>
    left === 0
      ? 'Alle Posten an diesem Ort wurden gezählt.'
      : `${counted} von ${counted + left} Posten gezählt. Nicht gezählt: ${left}.`,
  counted: 'Gezählt',
  book: 'Laut Büchern',
  missing: 'Zu wenig',
  extra: 'Zu viel',
  lost: 'Als Verlust gebucht.',
  found: 'Als Fund gebucht.',
  revised: {
    nothing: 'Spätere Einträge erklären die Differenz. Es bleibt weder ein Verlust noch ein Fund gebucht.',
    lost: (amount) => `Nach späteren Einträgen beträgt der Verlust ${amount}.`,
    found: (amount) => `Nach späteren Einträgen beträgt der Fund ${amount}.`,
  },
  confirming: {
    nothing: 'Seit der Zählung gab es weitere Einträge. Wenn Sie jetzt bestätigen, buchen Sie weder Verlust noch Fund.',
    lost: (amount) =>
      `Seit der Zählung gab es weitere Einträge. Wenn Sie jetzt bestätigen, buchen Sie ${amount} als Verlust.`,
    found: (amount) =>
      `Seit der Zählung gab es weitere Einträge. Wenn Sie jetzt bestätigen, buchen Sie ${amount} als Fund.`,
  },
  outcomes: {
    agrees: 'Ohne Differenz',
    waiting: 'Eine zweite Person muss noch bestätigen.',
    dismissed: 'Verworfen. Die Bücher bleiben unverändert.',
    superseded: 'Nicht gebucht: Es gibt eine neuere Zählung dieses Postens.',
    gone: 'Nicht gebucht: Das Material wurde inzwischen zusammengelegt, übergeben oder verbraucht. Zählen Sie es dort, wo es jetzt liegt.',
    locked:
      'Nicht gebucht: Der Posten war angeboten oder treuhänderisch verwahrt. Zählen Sie ihn erneut, sobald das geklärt ist.',
    forbidden:
      'Nicht gebucht: Wer den Posten verwahrt, darf dieses Material nicht zubuchen. Sagen Sie im Lager Bescheid.',
  },
  check: 'Die Differenz ist groß. Sehen Sie sich den Posten selbst an, bevor sie gebucht wird.',
  confirm: 'Zählung bestätigen',
  dismiss: 'Verwerfen',
  reviewed: (who) => `Geprüft von ${who}.`,
  waits: (who, place, n) =>
    `${place}: ${who} hat beim Zählen ${n === 1 ? 'eine große Differenz' : `${n} große Differenzen`} festgestellt.`,
  review: 'Zählung prüfen',
  inDoubt: (amount) => `Gezählt wurden ${amount}. Die Bestätigung steht noch aus.`,
};
