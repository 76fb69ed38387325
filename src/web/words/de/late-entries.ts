// Entries that were made after the fact.
import type { Words } from '../en/index.ts';

export const lateEntries: Words['lateEntries'] = {
  late: (happened, recorded) => `Nachtrag: geschehen am ${happened}, eingetragen am ${recorded}`,
  correction: (happened, recorded) => `Berichtigung des Eintrags vom ${happened}, eingetragen am ${recorded}`,
  changed: 'Spätere Einträge ändern dieses Bild',
  known: 'Diese Seite zeigt, was damals eingetragen war. Diese Einträge kamen später hinzu:',
  more: 'Es gibt weitere: alle Einträge ansehen',
};
