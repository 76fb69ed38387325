// The town hall's sheet as a spreadsheet.
import { TONNAGE_MEASURES, type Tonnage } from '#chronicle/dashboards';
import type { WholeList } from '#http';
import { sortByName } from '#web/kit/order.ts';
import { type Column, type Columns, summed } from '../columns.ts';
import { namePeriod } from '../naming.ts';
import type { Workbook } from '../workbook.ts';

export const tonnageColumns = (make: Columns): Column[] => [
  make.material(),
  ...TONNAGE_MEASURES.map((measure) =>
    summed({ ...make.column('number', measure), heading: make.words.dashboards.tonnage.measures[measure] }),
  ),
];

export function layOutTonnage(make: Columns, { answer }: WholeList): Workbook {
  const { visit } = make;
  const { title, unweighed: leftOut } = visit.words.dashboards.tonnage;
  const tonnage = answer.body as Tonnage;
  const notes = tonnage.unweighed.length > 0 ? [leftOut({ materials: visit.say.list(tonnage.unweighed) })] : [];
  const table = { title, columns: tonnageColumns(make), rows: sortByName(tonnage.materials), notes };
  return { ...namePeriod(visit, visit.community?.name ?? '', tonnage), tables: [table] };
}
