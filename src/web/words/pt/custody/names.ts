// Words for correcting names and sources, in Portuguese.
import type { Words } from '../../en/index.ts';

export const names: Words['custody']['names'] = {
  acts: {
    MaterialRenamed: 'Mudou o nome de um material',
    MaterialRenameProposed: 'Propôs um novo nome para um material',
    MaterialRenameDropped: 'Manteve o nome de um material',
    PlaceRenamed: 'Mudou o nome de um local',
    SourceCorrected: 'Corrigiu a origem de uma carga',
  },
  material: {
    title: 'Corrigir o nome',
    fields: { name: { label: 'Como se chama o material?' } },
    consequence:
      'O catálogo mostra também o nome anterior. Se uma regra em vigor referir este material, têm de concordar dois administradores.',
    submit: 'Guardar o nome',
  },
  place: {
    title: 'Corrigir o nome',
    fields: { name: { label: 'Como se chama o local?' } },
    consequence: 'Os lotes neste local passam a mostrar o novo nome. Os registos anteriores mantêm o antigo.',
    submit: 'Guardar o nome',
  },
  source: {
    title: 'Corrigir a origem',
    fields: { provenance: { label: 'De onde veio a carga?' } },
    consequence:
      'Os totais, o rastreio e as partes desta carga passam a mostrar a nova origem. O passado continua legível.',
    submit: 'Guardar a origem',
  },
  formerly: (former) => `Antes ${former}`,
  proposed: (who, from, to) =>
    `${who} quer mudar o nome «${from}» para «${to}». Tem de concordar um segundo administrador.`,
  confirm: 'Aceitar o novo nome',
  keep: 'Manter o nome antigo',
};
