// Points from a merged lot to the lot that now holds its material.
import { lotById, followMerges, type CustodyTables, type LotRow } from '#custody';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';
import { formatLotName, describeMaterialAmount } from '../lots/naming.ts';

export function MergedIntoNotice({
  visit,
  tables,
  lot,
}: {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly lot: LotRow;
}) {
  const { key } = followMerges(tables, lot);
  const heap = lotById(tables, visit.viewer, key);
  const { heaps } = visit.words.custody;
  return (
    <section class="lead slim">
      <h2 class="successor">{heaps.successor}</h2>
      {heap && (
        <p>
          {heap.amount === '0'
            ? heaps.successorEmpty
            : `${describeMaterialAmount(visit, tables, heap)} · ${heap.location}`}
        </p>
      )}
      <p class="acts">
        <ButtonLink href={visit.to(`/lots/${key}`)}>{formatLotName(visit, key)}</ButtonLink>
      </p>
    </section>
  );
}
