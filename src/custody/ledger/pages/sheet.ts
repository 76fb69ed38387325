// Prepares rows of material for spreadsheet export, with readable names first and ids and codes last.
import { isMixed } from '../../heaps/index.ts';
import { lotNumberOf } from '#custody';
import type { Unit } from '#kernel';
import { unitName } from '#web/kit/amount.tsx';
import type { Lookups, Row } from '#web/spreadsheets/columns.ts';
import type { Visit } from '#web/visit.ts';
import { formatLotNumber } from '../../lots/pages/naming.ts';

const isMaterialRow = (row: Row): row is Row & { readonly material: string; readonly unit: Unit | null } =>
  typeof row['material'] === 'string' && 'unit' in row;

const formatLotNumberCell = (lot: unknown): string | null =>
  typeof lot === 'string' ? formatLotNumber(lotNumberOf(lot)) : null;

/** A movement's day, and what it counts, have columns of their own, which come after all the others. */
function withoutCountingColumns<R extends Row>(row: R): R {
  if (!('counted' in row)) return row;
  return { ...row, day: undefined, measure: undefined, counted: undefined, outsideParty: undefined };
}

/** Returns the rows unchanged if they are not about material. */
export function withMaterialsNamed(visit: Visit, { custody, heaps }: Lookups, rows: readonly Row[]): readonly Row[] {
  if (!rows.every(isMaterialRow)) return rows;
  return rows.map(withoutCountingColumns).map(({ key, since, number, lot, otherLot, place, ...row }) => ({
    lot: formatLotNumberCell(lot ?? number),
    ...row,
    material: custody.material.get(row.material)?.name ?? row.material,
    unit: row.unit && unitName(visit, row.unit),
    ...(number !== undefined &&
      isMixed(heaps, String(key)) && { provenance: visit.words.custody.counts.sheet.heap, ticket: null }),
    otherLot: formatLotNumberCell(otherLot),
    materialCode: row.material,
    lotId: lot,
    otherLotId: otherLot,
    placeId: place,
    id: key,
    logPosition: since,
  }));
}
