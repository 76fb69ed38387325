// Texts for live pages.
import type { Words } from '../en/index.ts';

const minutes = (n: number) => (n === 1 ? '1 Minute' : `${n} Minuten`);

export const live: Words['live'] = {
  title: 'Live',
  page: 'Live-Seite',
  incident: 'Ein Vorfall',
  about: 'Berichten Sie öffentlich, was geschieht: Meldung für Meldung, mit Fotos und bei Bedarf mit Verzögerung.',
  read: 'Live-Seite lesen',
  states: { starting: 'Diese Seite beginnt in Kürze.', on: 'Jetzt live', ended: 'Diese Live-Seite ist beendet.' },
  behind: (n) => `Sie sehen alles ${minutes(n)} später.`,
  list: {
    none: 'Im Moment wird nichts live berichtet.',
    earlier: 'Frühere Live-Seiten',
    all: 'Alle Live-Seiten',
    how: 'Eine Live-Seite wird auf der Seite einer Veranstaltung oder eines Vorfalls eröffnet.',
  },
  figures: {
    refusals: (n) => (n === 1 ? 'Anfrage nach Material abgelehnt' : 'Anfragen nach Material abgelehnt'),
    deniedOffers: (n) => (n === 1 ? 'Verkauf oder Angebot abgelehnt' : 'Verkäufe oder Angebote abgelehnt'),
    takenIn: 'angenommen',
    helpers: (n) => (n === 1 ? 'Person kam zum Helfen' : 'Menschen kamen zum Helfen'),
    since: (when) => `Aus unseren Aufzeichnungen gezählt seit ${when}. Material zählt für die ganze Gemeinschaft.`,
  },
  lines: 'Was geschieht',
  noLines: 'Es gibt noch keine Meldung.',
  older: 'Ältere Meldungen',
  latest: 'Zurück zu den neuesten Meldungen',
  fresh: { one: '1 neue Meldung anzeigen', many: '# neue Meldungen anzeigen', other: 'Änderungen anzeigen' },
  desk: {
    title: 'Auf der Live-Seite schreiben',
    asPublic: 'Öffentliche Seite ansehen',
    text: 'Was geschieht gerade?',
    hint: 'Sagen oder zeigen Sie nie, wo Material lagert.',
    post: 'Veröffentlichen',
    atOnce: 'Die Meldung ist sofort öffentlich.',
    later: (n) => `Die Meldung wird nach ${minutes(n)} öffentlich. Wenn Sie sie vorher entfernen, erscheint sie nie.`,
    waits: (time) => `Öffentlich um ${time}`,
    takeDown: 'Entfernen',
    share: 'Seite teilen',
    code: 'QR-Code des Links zu dieser Live-Seite',
    again: 'Wieder eröffnen',
  },
  fields: {
    sentence: {
      label: 'Wie ist die Lage, in einem Satz?',
      hint: 'Zum Beispiel: Das Tor ist blockiert, aber das Fest geht weiter. Sie können den Satz später ersetzen, aber nicht zurücknehmen.',
    },
    delayMinutes: {
      label: 'Verzögerung in Minuten',
      hint: 'So viel später sieht die Öffentlichkeit den Satz, die Zahlen, die Meldungen und die Fotos. 0 bedeutet: sofort. Sind Ihre Summen öffentlich, wird die Seite „Summen“ nicht verzögert.',
    },
  },
  open: {
    title: 'Live-Seite eröffnen',
    consequence:
      'Alle können sie lesen, auch ohne Konto. Von einem Vorfall zeigt sie nur, was Sie schreiben. Summen zeigt sie nur, wenn die Satzung sie öffentlich macht.',
    submit: 'Live-Seite eröffnen',
  },
  change: {
    title: 'Satz oder Verzögerung ändern',
    consequence:
      'Eine neue Verzögerung gilt auch für wartende Meldungen. Eine kürzere kann sie sofort öffentlich machen.',
    submit: 'Änderungen speichern',
  },
  end: {
    question: 'Ist es vorbei?',
    title: 'Live-Seite beenden',
    consequence:
      'Die Seite bleibt öffentlich, und ihre Zahlen zählen nicht weiter. Wartende Meldungen erscheinen noch.',
    submit: 'Live-Seite beenden',
  },
  acts: {
    LivePageOpened: 'Live-Seite eröffnet',
    LivePageChanged: 'Live-Seite geändert',
    LivePageEnded: 'Live-Seite beendet',
    LiveLinePosted: 'Meldung auf einer Live-Seite geschrieben',
    LiveLineTakenDown: 'Meldung von einer Live-Seite entfernt',
  },
  recordSentences: {
    LivePageOpened: '{actor} hat eine [Live-Seite](/live/{page}) eröffnet: „{sentence}“',
    LivePageChanged: '{actor} hat eine [Live-Seite](/live/{page}) geändert: „{sentence}“',
    LivePageEnded: '{actor} hat eine [Live-Seite](/live/{page}) beendet.',
    'LiveLinePosted text': '{actor} hat auf einer [Live-Seite](/live/{page}) geschrieben: „{text}“',
    LiveLinePosted: '{actor} hat ein Foto auf eine [Live-Seite](/live/{page}) gestellt.',
    LiveLineTakenDown: '{actor} hat eine Meldung von einer [Live-Seite](/live/{page}) entfernt.',
  },
};
