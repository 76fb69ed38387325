// Who brought what: members and other sources, by material.
import type { VNode } from 'preact';
import type { Quantity } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { sortByName } from '#web/kit/order.ts';
import { paginate } from '#web/kit/pager.tsx';
import { PeriodPicker, type PickedPeriod } from '#web/kit/period-picker.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { LedgerPager, type LedgerProps } from '../ledger/links.tsx';
import type { BroughtSum, LoadFilter } from '#custody/brought/brought.queries.ts';
import { broughtHref, describeTotal, describeWhen, sumByMaterial, type Amount } from './amounts.ts';
import { nameBringer } from './bringers.ts';
import { FiguresTable, type Column } from '#web/kit/figures-table.tsx';
import { sumByUnit } from '#custody/ledger/figures.queries.ts';

export interface BroughtProps extends LedgerProps, PickedPeriod {
  readonly sums: readonly BroughtSum[];
}

interface Line {
  readonly name: VNode | string;
  readonly filter: LoadFilter;
  readonly amounts: readonly Amount[];
}

const LINES_PER_PAGE = 100;

export function listLines(visit: Visit, sums: readonly BroughtSum[]) {
  const lines = [...Map.groupBy(sums, ({ group }) => group)].map(([id, amounts]) => {
    const source = amounts[0]?.source ?? null;
    const filter: LoadFilter = source === null ? { member: id } : { source };
    const name = source === null ? nameBringer(visit, id) : source || visit.words.custody.brought.noSource;
    return { id, amounts, filter, name };
  });
  return {
    members: sortByName(lines.filter(({ filter }) => filter.member)),
    sources: sortByName(lines.filter(({ filter }) => !filter.member)),
  };
}

function BroughtTable({ visit, custody, period, sums }: BroughtProps) {
  const { brought: words } = visit.words.custody;
  const { members, sources } = listLines(visit, sums);
  const heading = sources.length > 0 ? [{ name: <i class="soft">{words.sources}</i>, filter: {}, amounts: [] }] : [];
  const page = paginate<Line>(visit, [...members, ...heading, ...sources], LINES_PER_PAGE);
  const total = { name: words.total, filter: {}, amounts: sumByMaterial(custody, sums) };
  const renderFigure = ({ filter }: Line, sum: Quantity & Partial<Amount>) => (
    <a href={broughtHref(visit, '/loads', { ...filter, material: sum.material, unit: sum.unit, period })}>
      {formatExactQuantity(visit, sum)}
    </a>
  );
  const columns: [Column<Line>, ...Column<Line>[]] = [
    { heading: words.member, of: ({ name }) => name },
    { heading: words.total, of: (line) => sumByUnit(line.amounts).map((sum) => <b>{renderFigure(line, sum)}</b>) },
    ...total.amounts.map(({ name, material, unit }) => ({
      heading: name,
      of: (line: Line) =>
        line.amounts.map((sum) => sum.material === material && sum.unit === unit && renderFigure(line, sum)),
    })),
  ];
  return (
    <section class="brought">
      <div class="wide" role="group" aria-label={words.title} tabindex={0}>
        <FiguresTable<Line> rows={[...page.rows, total]} sum={total} columns={columns} />
      </div>
      <LedgerPager visit={visit} page={page} />
    </section>
  );
}

export function BroughtPage({ namesMembers, ...props }: BroughtProps & { readonly namesMembers: boolean }) {
  const { visit, period, sums } = props;
  const { brought: words } = visit.words.custody;
  const when = describeWhen(visit, period);
  const paydays = namesMembers && (
    <ButtonLink href={visit.to('/paydays')}>{visit.words.custody.paydays.title}</ButtonLink>
  );
  const actions = (
    <>
      {paydays}
      {sums.some(({ member }) => member !== null) && (
        <ButtonLink variant="secondary" href={broughtHref(visit, '/statements', { period })}>
          {words.statements.title}
        </ButtonLink>
      )}
      <More visit={visit}>
        <a href={broughtHref(visit, '.xlsx', { period })}>{visit.words.readable.spreadsheet}</a>
      </More>
    </>
  );
  return (
    <>
      {sums.length === 0 ? (
        <Headline actions={paydays}>{words.nothing({ when })}</Headline>
      ) : (
        <Headline detail={words.how} actions={actions}>
          <Phrase of={words.heading({ sum: describeTotal(visit, sums), when })} />
        </Headline>
      )}
      <PeriodPicker {...props} />
      {sums.length > 0 && <BroughtTable {...props} />}
    </>
  );
}
