// Each member's statement for a period, on a printed page of its own.
import type { LedgerTables } from '#custody';
import { dayOf, FIRST_DAY, LAST_DAY } from '#kernel';
import type { Page } from '#runtime';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { sortByName } from '#web/kit/order.ts';
import { paginate } from '#web/kit/pager.tsx';
import { PeriodPicker } from '#web/kit/period-picker.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import type { Visit } from '#web/visit.ts';
import { LedgerPager, materialName } from '../ledger/links.tsx';
import { formatMoney, materialNameOf, sortByMaterial } from '../trade/wording.ts';
import { listLoads } from '#custody/brought/brought.queries.ts';
import type { BroughtTables, LoadRow } from '#custody/brought/brought.view.ts';
import { divideLoad } from '#custody/brought/given.ts';
import type { SharedAmount } from '#custody/brought/sharing.queries.ts';
import { broughtHref, describeTotal, sumByMaterial } from './amounts.ts';
import { findHeapOf, nameBringer } from './bringers.ts';
import type { WithCorrections } from './loads.page.tsx';
import { describeMethod, formatKilograms } from './sharing.ts';
import { SoldShare } from './sold-share.tsx';
import type { BroughtProps } from './table.page.tsx';

interface Statement {
  readonly member: string;
  readonly name: string;
  readonly handedIn: readonly LoadRow[];
  /** Taken in as a member's property, and not given to the community since. */
  readonly kept: readonly LoadRow[];
}

type StatementsProps = BroughtProps &
  WithCorrections & { readonly sharing: SharedAmount | undefined; readonly mayChange: boolean };

const STATEMENTS_PER_PAGE = 100;
/** What an A4 page has room for, counted in loads. They are set in columns, so a line of totals displaces several. */
const ROOM = { page: 132, total: 5, heading: 15, share: 21, warnings: 24 };

export function* loadStatements(
  { visit, period, sums, sharing }: BroughtProps & Pick<StatementsProps, 'sharing'>,
  tables: BroughtTables,
  ledger: LedgerTables,
  only: string | undefined,
): Generator<void, Page<Statement>> {
  const ids = new Set([...sums, ...(sharing?.sold?.members ?? [])].flatMap(({ member }) => member ?? []));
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

const findShare = (sharing: SharedAmount | undefined, member: string) =>
  sharing?.shares.find((share) => share.member === member);

function SharesByMaterial({ visit, sharing, member }: Parameters<typeof OwnShare>[0]) {
  const { trade, brought } = visit.words.custody;
  const { materials = [] } = findShare(sharing, member) ?? {};
  const { currency } = sharing;
  return materials.length === 0 ? null : (
    <FiguresTable
      rows={sortByMaterial(visit, materials)}
      columns={[
        { heading: trade.columns.material, of: (row) => materialNameOf(visit, row) },
        { heading: brought.sharing.counted, of: ({ kilograms }) => formatKilograms(visit, kilograms) },
        { heading: brought.sharing.prices, of: ({ price }) => formatMoney(visit, { amount: price, currency }) },
        { heading: brought.sharing.share, of: ({ amount }) => formatMoney(visit, { amount, currency }) },
      ]}
    />
  );
}

function OwnShare({
  visit,
  sharing,
  member,
}: {
  readonly visit: Visit;
  readonly sharing: SharedAmount;
  readonly member: string;
}) {
  const { amount = '0', kilograms = '0' } = findShare(sharing, member) ?? {};
  return (
    <div class="own-share">
      <p>
        {visit.words.custody.brought.sharing.shareFor({ kilograms: formatKilograms(visit, kilograms) })}{' '}
        <b>{formatMoney(visit, { amount, currency: sharing.currency })}</b>
      </p>
      <SharesByMaterial visit={visit} sharing={sharing} member={member} />
      <p>{describeMethod(visit, sharing)}</p>
    </div>
  );
}

function StatementSheet({ member, name, handedIn, kept, sharing, ...props }: StatementsProps & Statement) {
  const { visit, custody, period } = props;
  const { say, community, words } = visit;
  const { statements } = words.custody.brought;
  const roomFor = (loads: readonly LoadRow[]) => loads.length + ROOM.total * sumByMaterial(custody, loads).length;
  const sold = sharing?.sold;
  const isShared = sharing !== undefined && (sold !== undefined || sharing.shares.length > 0);
  const roomForKept = kept.length > 0 ? ROOM.heading + roomFor(kept) : 0;
  const priced = (sold?.members.find((due) => due.member === member)?.goods ?? findShare(sharing, member)?.materials)
    ?.length;
  const roomForShare =
    (isShared ? ROOM.share : 0) + (sold ? ROOM.warnings : 0) + (priced ? ROOM.total * (priced + 1) : 0);
  const isListed = roomFor(handedIn) + roomForKept + roomForShare <= ROOM.page;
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
      {sold && sharing && <SoldShare visit={visit} sharing={{ ...sharing, sold }} member={member} />}
      {(loads.size > 0 || !sold) && (
        <p>{statements.period({ from, to: format(period.to === LAST_DAY ? today : period.to) })}</p>
      )}
      {isShared && !sold && <OwnShare visit={visit} sharing={sharing} member={member} />}
      <TotalsAndLoads {...props} loads={handedIn} isListed={isListed} />
      {kept.length > 0 && <h3>{isStillOwned ? statements.stillOwned({ name }) : statements.notGiven}</h3>}
      <TotalsAndLoads {...props} loads={kept} isListed={isListed} />
      {corrected.length > 0 && <p>{words.custody.corrections.changed({ change: corrected.join('; ') })}.</p>}
      <p class="soft">
        {statements.asOf({ day: format(today) })}{' '}
        {isShared && props.mayChange && words.custody.brought.sharing.mayChange}
      </p>
    </section>
  );
}

export function StatementsPage({ page, ...props }: StatementsProps & { readonly page: Page<Statement> }) {
  const { visit, period, sharing } = props;
  const { title, statements, sharing: shares } = visit.words.custody.brought;
  return (
    <>
      <div class="no-print">
        <p class="when">
          <a href={broughtHref(visit, '', { period, sharing })}>{sharing ? shares.title : title}</a>
        </p>
        <Headline actions={page.rows.length > 0 && <PrintButton text={statements.print} isMain />}>
          {statements.heading({ count: page.rows.length })}
        </Headline>
        {!sharing && <PeriodPicker {...props} keeps={['member']} />}
        <LedgerPager visit={visit} page={page} />
      </div>
      {page.rows.map((statement) => (
        <StatementSheet {...props} {...statement} />
      ))}
    </>
  );
}
