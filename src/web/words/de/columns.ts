// Words for the columns of an uploaded table, in German.
import type { ColumnWords } from '#community/sheets/texts.ts';

export const columns: Omit<ColumnWords, 'meanings'> = {
  sheets: 'Diese Arbeitsmappe hat mehrere Blätter',
  whichSheet: 'Welches soll gelesen werden?',
  title: 'Was steht in welcher Spalte?',
  how: 'Noch ist nichts übernommen. Danach gelten Ihre Antworten auch für Dateien mit denselben Überschriften.',
  toCheck: 'Bitte prüfen',
  missing: (meanings) => `Wählen Sie eine Spalte für „${meanings.join('“ und eine für „')}“.`,
  addColumn:
    'Fehlt eine solche Spalte, ergänzen Sie sie in einem Tabellenprogramm, füllen Sie sie in jeder Zeile aus und laden Sie die Datei erneut hoch.',
  twice: 'Nur eine Spalte kann diese Bedeutung haben.',
  read: 'Gelesene Spalten',
  leftOut: 'Ausgelassene Spalten',
  unnamed: (column) => `Spalte ${column}`,
  added: new Map(),
  choose: 'Bitte wählen',
  filter: 'Bestimmt, welche Zeilen zählen',
  unused: 'Ausgelassen',
  whichLines: 'Welche Zeilen zählen?',
  lines: (count, n) => `${count} ${n === 1 ? 'Zeile' : 'Zeilen'}`,
  empty: '(leer)',
  otherValues: 'Jeder andere Eintrag',
  pastDates: 'Ein Datum bis heute',
  futureDates: 'Ein Datum nach heute',
  take: 'Übernehmen',
  skip: 'Auslassen',
  goOn: 'Weiter',
  otherFile: 'Andere Datei wählen',
  readAs: 'So wurde die Datei gelesen',
  remembered: 'Frühere Antworten zu diesen Überschriften wurden verwendet.',
  orChange:
    'Wurde eine Spalte falsch gelesen oder sollen diese Zeilen nicht zählen, wählen Sie stattdessen unten „Spalten ändern“.',
  change: 'Spalten ändern',
};
