// Prepares rows of material for spreadsheet export, with readable names first and ids and codes last.
import { isMixed } from '#custody/heaps';
import { lotNumberOf } from '#custody';
import type { Unit } from '#kernel';
import { unitName } from '#web/kit/amount.tsx';
import type { Columns, Row } from './columns.ts';
import { formatLotNumber } from '#web/pages/custody/lots/naming.ts';

export const isMaterialRow = (row: Row): boolean => typeof row['material'] === 'string' && 'unit' in row;

const formatLotNumberCell = (lot: unknown): string | null =>
  typeof lot === 'string' ? formatLotNumber(lotNumberOf(lot)) : null;

/** A movement's day, and what it counts, have columns of their own, which come after all the others. */
function withoutCountingColumns(row: Row): Row {
  if (!('counted' in row)) return row;
  return { ...row, day: undefined, measure: undefined, counted: undefined, outsideParty: undefined };
}

export function withMaterialNamed({ visit, lookups, materialName }: Columns, listed: Row): Row {
  const { key, since, number, lot, otherLot, place, ...row } = withoutCountingColumns(listed);
  return {
    lot: formatLotNumberCell(lot ?? number),
    ...row,
    material: materialName(row['material']),
    unit: row['unit'] && unitName(visit, row['unit'] as Unit),
    ...(number !== undefined &&
      isMixed(lookups.heaps, String(key)) && { provenance: visit.words.custody.counts.sheet.heap, ticket: null }),
    otherLot: formatLotNumberCell(otherLot),
    materialCode: row['material'],
    lotId: lot,
    otherLotId: otherLot,
    placeId: place,
    id: key,
    logPosition: since,
  };
}
