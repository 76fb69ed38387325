// What any form may say.
import type { Words } from '../en/index.ts';

export const form: Words['form'] = {
  choose: 'Bitte wählen …',
  none: 'Keine Angabe',
  optional: (label: string) => `${label} (optional)`,
  unit: 'Einheit',
  search: 'Nicht in der Liste? Nach Namen suchen',
  find: 'Suchen',
  cancel: 'Abbrechen',
  dropRow: 'Diesen Eintrag entfernen',
  min: (limit: string) => `Geben Sie mindestens ${limit} ein.`,
  max: (limit: string) => `Geben Sie höchstens ${limit} ein.`,
  longest: (limit: string) => `Hier sind höchstens ${limit} Zeichen möglich.`,
  shorten: (over: string) => `Kürzen Sie den Text um ${over}.`,
  meanwhile: {
    title: 'Inzwischen gespeichert',
    next: 'Ihre Fassung steht darunter. Übernehmen Sie, was bleiben soll, denn beim Speichern wird diese hier ersetzt.',
  },
  file: {
    largest: (size: string) => `Höchstens ${size}.`,
    tooLarge: (size: string) => `Diese Datei ist zu groß. Wählen Sie eine mit höchstens ${size}.`,
    sending: 'Die Datei wird gesendet …',
    waiting: 'Das Formular wird gesendet, sobald die Datei angekommen ist.',
    added: 'Die Datei ist angehängt.',
    failed: 'Die Datei ließ sich nicht senden. Wählen Sie sie noch einmal, oder fahren Sie ohne sie fort.',
    without: 'Die Datei ist nicht angehängt. Ohne sie fortfahren?',
    needsScript: 'Zum Anhängen einer Datei wird JavaScript benötigt.',
    remove: 'Datei entfernen',
    sentAtOnce:
      'Die Datei wird gesendet, sobald Sie sie auswählen. Die Seiten zeigen Fotos ohne GPS-Position. Jedes Mitglied kann aber das unveränderte Original abrufen, das den Aufnahmeort verraten kann.',
    original: 'Jedes Mitglied kann die unveränderte Datei abrufen. Ein Foto kann den Aufnahmeort verraten.',
  },
};
