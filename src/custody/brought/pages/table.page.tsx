// Who brought what: members and other sources, by material.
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
import { LedgerPager, type LedgerProps } from '../../ledger/pages/links.tsx';
import type { BroughtSum, LoadFilter } from '../brought.queries.ts';
import {
  broughtHref,
  describeTotal,
  describeWhen,
  materialKey,
  sumByMaterial,
  sumByUnit,
  type Amount,
} from './amounts.ts';
import { nameBringer, tellApart } from './bringers.ts';

export interface BroughtProps extends LedgerProps, PickedPeriod {
  readonly sums: readonly BroughtSum[];
}

interface Line {
  readonly name: string;
  readonly filter: LoadFilter;
  readonly amounts: readonly Amount[];
}

const LINES_PER_PAGE = 100;

export function listLines(visit: Visit, sums: readonly BroughtSum[]) {
  const lines = Array.from(
    Map.groupBy(sums, ({ group }) => group),
    ([id, amounts]) => {
      const source = amounts[0]?.source ?? null;
      const filter: LoadFilter = source === null ? { member: id } : { source };
      return {
        id,
        amounts,
        filter,
        name: source === null ? nameBringer(visit, id) : source || visit.words.custody.brought.noSource,
      };
    },
  );
  return {
    members: sortByName(tellApart(lines.filter(({ filter }) => filter.member))),
    sources: sortByName(lines.filter(({ filter }) => !filter.member)),
  };
}

function BroughtTable({ visit, custody, period, sums }: BroughtProps) {
  const { brought: words } = visit.words.custody;
  const columns = sumByMaterial(custody, sums);
  const { members, sources } = listLines(visit, sums);
  const page = paginate(visit, [...members, ...sources], LINES_PER_PAGE);
  const others = page.rows.filter(({ filter }) => !filter.member);
  function renderLine({ name, filter, amounts }: Line) {
    const renderFigure = (sum: Quantity, material?: string) => (
      <a href={broughtHref(visit, '/loads', { ...filter, material, unit: sum.unit, period })}>
        {formatExactQuantity(visit, sum)}
      </a>
    );
    const byMaterial = new Map(amounts.map((one) => [materialKey(one), one]));
    return (
      <tr>
        <th scope="row">{name}</th>
        <td class="n total">{sumByUnit(amounts).map((sum) => renderFigure(sum))}</td>
        {columns.map((column) => {
          const sum = byMaterial.get(materialKey(column));
          return sum ? (
            <td class="n" data-label={column.name}>
              {renderFigure(sum, sum.material)}
            </td>
          ) : (
            <td />
          );
        })}
      </tr>
    );
  }
  return (
    <section class="brought">
      <div class="wide" role="group" aria-label={words.title} tabindex={0}>
        <table>
          <thead>
            <tr>
              <th scope="col">{words.member}</th>
              {[{ name: words.total }, ...columns].map(({ name }) => (
                <th scope="col" class="n">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>{page.rows.filter(({ filter }) => filter.member).map(renderLine)}</tbody>
          {others.length > 0 && (
            <tbody>
              <tr>
                <th scope="rowgroup" colSpan={columns.length + 2}>
                  {words.sources}
                </th>
              </tr>
              {others.map(renderLine)}
            </tbody>
          )}
          <tbody class="total">{renderLine({ name: words.total, filter: {}, amounts: columns })}</tbody>
        </table>
      </div>
      <LedgerPager visit={visit} page={page} />
    </section>
  );
}

export function BroughtPage(props: BroughtProps) {
  const { visit, period, sums } = props;
  const { brought: words } = visit.words.custody;
  const when = describeWhen(visit, period);
  const actions = (
    <>
      {sums.some(({ member }) => member !== null) && (
        <ButtonLink href={broughtHref(visit, '/statements', { period })}>{words.statements.title}</ButtonLink>
      )}
      <More visit={visit}>
        <a href={broughtHref(visit, '.xlsx', { period })}>{visit.words.readable.spreadsheet}</a>
      </More>
    </>
  );
  return (
    <>
      {sums.length === 0 ? (
        <Headline>{words.nothing({ when })}</Headline>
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
