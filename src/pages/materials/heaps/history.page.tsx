// What has happened to a lot between handovers, and where a merged lot is now.
import { changesOf, theftOf, type ChangeRow, type HeapTables } from '../../../custody/heaps/index.ts';
import { lotById, successorOf, type CustodyTables, type LotRow } from '../../../custody/index.ts';
import { isNegative, negated, type Quantity } from '../../../kernel/index.ts';
import { exactAmount } from '../../kit/amount.tsx';
import type { Visit } from '../../visit.ts';
import { lotName, lotNumber, what } from '../naming.ts';

const ROWS = 10;

const signed = (visit: Visit, change: Quantity): string =>
  isNegative(change) ? `−${exactAmount(visit, negated(change))}` : `+${exactAmount(visit, change)}`;

function Happened({ visit, heaps, row }: { readonly visit: Visit; readonly heaps: HeapTables; readonly row: ChangeRow }) {
  const { history } = visit.words.custody.heaps;
  const { change, owner, at } = row;
  if (change.kind === 'moved') return <>{history.moved(change.location)}</>;
  if (!('other' in change)) return <>{history[change.kind]}{change.operation !== undefined && ` (${change.operation})`}</>;
  const wasTaken = change.kind === 'splitOff' && theftOf(heaps, visit.viewer, { key: change.other, owner })?.at === at;
  return <a href={visit.to(`/lots/${change.other}`)}>{wasTaken ? history.taken : history[change.kind](lotNumber(change.other))}</a>;
}

export function History({ visit, heaps, lot }: { readonly visit: Visit; readonly heaps: HeapTables; readonly lot: LotRow }) {
  const { words: { custody: { heaps: { history, older } }, materials }, say, viewer, query } = visit;
  const { rows, next } = changesOf(heaps, viewer, lot.key, { limit: ROWS, after: query['changes'] || undefined });
  if (rows.length === 0) return undefined;
  const more = next && `${visit.to(`/lots/${lot.key}?changes=${encodeURIComponent(next)}`)}#changes`;
  return (
    <section id="changes"><h2>{history.title}</h2>
      <ol class="news heap-changes">
        {rows.map((row) => (
          <li>
            <div><Happened visit={visit} heaps={heaps} row={row} /></div>
            {'quantity' in row.change && <b>{signed(visit, row.change.quantity)}</b>}
            {row.reason !== null && <span class="written">{materials.quoted(row.reason)}</span>}
            <span class="small">{visit.name(row.by)} · {say.dayAndTime(row.at)}</span>
          </li>
        ))}
      </ol>
      {more && <p class="foot"><a href={more}>{older}</a></p>}
    </section>
  );
}

/** The source under a heap's heading is only that of its first load. */
export const OtherLoads = ({ visit }: { readonly visit: Visit }) => <p class="soft">{visit.words.custody.heaps.otherLoads}</p>;

export function Successor({ visit, tables, lot }: { readonly visit: Visit; readonly tables: CustodyTables; readonly lot: LotRow }) {
  const { key } = successorOf(tables, lot);
  const heap = lotById(tables, visit.viewer, key);
  const { heaps } = visit.words.custody;
  return (
    <section class="lead slim"><h2 class="successor">{heaps.successor}</h2>
      {heap && <p>{heap.amount === '0' ? heaps.successorEmpty : `${what(visit, tables, heap)} · ${heap.location}`}</p>}
      <p class="acts"><a class="btn" href={visit.to(`/lots/${key}`)}>{lotName(visit, key)}</a></p>
    </section>
  );
}
