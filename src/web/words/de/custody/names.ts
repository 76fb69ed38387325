// Words for correcting names and sources, in German.
import type { Words } from '../../en/index.ts';

export const names: Words['custody']['names'] = {
  acts: {
    MaterialRenamed: 'Ein Material umbenannt',
    MaterialRenameProposed: 'Einen neuen Namen für ein Material vorgeschlagen',
    MaterialRenameDropped: 'Den Namen eines Materials beibehalten',
    PlaceRenamed: 'Einen Ort umbenannt',
    SourceCorrected: 'Die Herkunft einer Ladung berichtigt',
  },
  material: {
    title: 'Namen berichtigen',
    fields: { name: { label: 'Wie heißt das Material?' } },
    consequence:
      'Der Katalog zeigt auch den früheren Namen. Nennt eine geltende Regel dieses Material, müssen zwei aus der Verwaltung zustimmen.',
    submit: 'Namen speichern',
  },
  place: {
    title: 'Namen berichtigen',
    fields: { name: { label: 'Wie heißt der Ort?' } },
    consequence: 'Die Posten an diesem Ort zeigen den neuen Namen. Frühere Einträge behalten den alten.',
    submit: 'Namen speichern',
  },
  source: {
    title: 'Herkunft berichtigen',
    fields: { provenance: { label: 'Woher kam die Ladung?' } },
    consequence:
      'Summen, Rückverfolgung und Teile dieser Ladung zeigen die neue Herkunft. Die Vergangenheit bleibt lesbar.',
    submit: 'Herkunft speichern',
  },
  formerly: (former) => `Früher ${former}`,
  proposed: (who, from, to) =>
    `${who} möchte „${from}“ in „${to}“ umbenennen. Eine zweite Person aus der Verwaltung muss zustimmen.`,
  confirm: 'Dem neuen Namen zustimmen',
  keep: 'Den alten Namen behalten',
};
