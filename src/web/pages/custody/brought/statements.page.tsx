// Each member's loads in a period, on a printed page of its own.
import type { LedgerTables } from '#custody';
import { dayOf, FIRST_DAY, LAST_DAY } from '#kernel';
import type { Page } from '#runtime';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { sortByName } from '#web/kit/order.ts';
import { paginate } from '#web/kit/pager.tsx';
import { PeriodPicker } from '#web/kit/period-picker.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { LedgerPager, materialName } from '../ledger/links.tsx';
import { listLoads } from '#custody/brought/brought.queries.ts';
import type { BroughtTables, LoadRow } from '#custody/brought/brought.view.ts';
import { divideLoad } from '#custody/brought/given.ts';
import { broughtHref, describeTotal, sumByMaterial } from './amounts.ts';
import { findHeapOf, nameBringer } from './bringers.ts';
import type { WithCorrections } from './loads.page.tsx';
import type { BroughtProps } from './table.page.tsx';

interface Statement {
  readonly member: string;
  readonly name: string;
  readonly handedIn: readonly LoadRow[];
  /** Taken in as a member's property, and not given to the community since. */
  readonly kept: readonly LoadRow[];
}

type StatementsProps = BroughtProps & WithCorrections;

const STATEMENTS_PER_PAGE = 100;
/** What an A4 page has room for, counted in loads. They are set in columns, so a line of totals displaces several. */
const ROOM = { page: 132, total: 5, heading: 15 };

export function* loadStatements(
  { visit, period, sums }: BroughtProps,
  tables: BroughtTables,
  ledger: LedgerTables,
  only: string | undefined,
): Generator<void, Page<Statement>> {
  const ids = new Set(sums.flatMap(({ member }) => member ?? []));
  const members = [...ids].filter((id) => (only ?? id) === id).map((id) => ({ id, name: nameBringer(visit, id) }));
  const page = paginate(visit, sortByName(members), STATEMENTS_PER_PAGE);
  const rows: Statement[] = [];
  for (const { id: member, name } of page.rows) {
    const loads = (yield* listLoads(tables, { member, period, limit: Infinity })).rows.toReversed();
    const parts = loads.map((load) => divideLoad({ ledger, people: visit.people }, load));
    rows.push({ member, name, handedIn: parts.flatMap(({ given }) => given), kept: parts.flatMap(({ kept }) => kept) });
  }
  return { ...page, rows };
}

type PartProps = BroughtProps & { readonly loads: readonly LoadRow[]; readonly isListed: boolean };

function TotalsAndLoads({ visit, custody, loads, isListed }: PartProps) {
  const { brought: words } = visit.words.custody;
  return loads.length === 0 ? null : (
    <>
      <table>
        <tbody>
          {sumByMaterial(custody, loads).map((sum) => (
            <tr>
              <th scope="row">{sum.name}</th>
              <td class="n">{formatExactQuantity(visit, sum)}</td>
            </tr>
          ))}
          <tr class="total">
            <th scope="row">{words.total}</th>
            <td class="n">{describeTotal(visit, loads)}</td>
          </tr>
        </tbody>
      </table>
      {isListed ? (
        <ul aria-label={words.loads}>
          {loads.map((load) => (
            <li>
              <span>{visit.say.short(load.at)}</span> <span>{materialName(custody, load.material)}</span>{' '}
              <a href={visit.to(`/lots/${load.key}`)}>{formatExactQuantity(visit, load)}</a>
            </li>
          ))}
        </ul>
      ) : (
        <p>{words.statements.tooMany}</p>
      )}
    </>
  );
}

function StatementSheet({ member, name, handedIn, kept, ...props }: StatementsProps & Statement) {
  const { visit, custody, period } = props;
  const { say, community, words } = visit;
  const { statements } = words.custody.brought;
  const roomFor = (loads: readonly LoadRow[]) => loads.length + ROOM.total * sumByMaterial(custody, loads).length;
  const roomForKept = kept.length > 0 ? ROOM.heading + roomFor(kept) : 0;
  const isListed = roomFor(handedIn) + roomForKept <= ROOM.page;
  const isStillOwned = kept.every(({ key }) => findHeapOf(custody, key)?.owner === member);
  const loads = new Map([...handedIn, ...kept].map((load) => [load.key, load]));
  const corrected = [...loads.values()].flatMap(({ key, at, material }) => {
    const entered = props.corrections.original.get(key);
    const former = entered && words.custody.corrections.formerly({ amount: formatExactQuantity(visit, entered) });
    return former ? `${say.short(at)} ${materialName(custody, material)}, ${former}` : [];
  });
  const today = dayOf(say.now, say.timeZone);
  const [first = today] = [handedIn[0]?.day ?? [], kept[0]?.day ?? []].flat().toSorted();
  const format = (day: string) => say.dayAndYear(say.noonOn(day));
  const from = format(period.from === FIRST_DAY ? first : period.from);
  return (
    <section class="member-statement">
      <p class="soft">
        {community?.name} · {statements.one}
      </p>
      <h2>{name}</h2>
      <p>{statements.period({ from, to: format(period.to === LAST_DAY ? today : period.to) })}</p>
      <TotalsAndLoads {...props} loads={handedIn} isListed={isListed} />
      {kept.length > 0 && <h3>{isStillOwned ? statements.stillOwned({ name }) : statements.notGiven}</h3>}
      <TotalsAndLoads {...props} loads={kept} isListed={isListed} />
      {corrected.length > 0 && <p>{words.custody.corrections.changed({ change: corrected.join('; ') })}.</p>}
      <p class="soft">{statements.asOf({ day: format(today) })}</p>
    </section>
  );
}

export function StatementsPage({ page, ...props }: StatementsProps & { readonly page: Page<Statement> }) {
  const { visit, period } = props;
  const { title, statements } = visit.words.custody.brought;
  return (
    <>
      <div class="no-print">
        <p class="when">
          <a href={broughtHref(visit, '', { period })}>{title}</a>
        </p>
        <Headline actions={page.rows.length > 0 && <PrintButton text={statements.print} isMain />}>
          {statements.heading({ count: page.rows.length })}
        </Headline>
        <PeriodPicker {...props} keeps={['member']} />
        <LedgerPager visit={visit} page={page} />
      </div>
      {page.rows.map((statement) => (
        <StatementSheet {...props} {...statement} />
      ))}
    </>
  );
}
