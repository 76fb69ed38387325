// What a protocol's or a barrier's page says about its material: a sentence, a bar with its table, and what it misses.
import { sumByUnit } from '#custody';
import type { CourseRef } from '#governance';
import { addDays, subtractAmounts, type Quantity } from '#kernel';
import { describeExactAmount } from '#web/kit/amount.tsx';
import { materialInWords } from '#web/kit/clause.ts';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { PARTS, SOURCES, showsLosses, type SinceTheVote, type Term, type Whereabouts } from '../index.ts';
import { Linked, linkEntries, StackedBar } from './chart-parts.tsx';
import { entryLinks } from './links.ts';
import { formatDay } from './time-axis.tsx';
import { formatExactAmounts, nameMaterials } from './wording.ts';

interface Props extends CourseRef {
  readonly visit: Visit;
  readonly shown: SinceTheVote;
}

type UnitProps = Props & { readonly row: Whereabouts };

const isZero = (amount: string | null): boolean => Number(amount) === 0;

export function SinceTheVoteLead({ visit, kind, shown }: Props) {
  const { since } = visit.words.dashboards;
  const { totals, materials, hasEnded, otherBreaches } = shown;
  const sum = (name: Exclude<keyof Whereabouts, 'unit'>): Quantity[] =>
    sumByUnit((totals ?? []).map((row) => ({ amount: row[name] ?? '0', unit: row.unit })));
  const format = (amounts: readonly Quantity[]) => formatExactAmounts(visit, amounts) || undefined;
  const whole = format(sum('whole'));
  const reported = format(sum('reported'));
  const others = (otherBreaches ?? []).flatMap(({ material, amounts }) =>
    amounts.map((amount) => describeExactAmount(visit, amount, materialInWords(visit, material))),
  );
  const had = since.had({
    from: formatDay(visit, shown.from),
    to: hasEnded ? formatDay(visit, shown.to) : undefined,
    whole,
    materials: materials === 'all' ? since.anyMaterial : nameMaterials(visit, materials),
  });
  const outcome = since.outcome({ kind, hasEnded, here: format(sum('inStock')), against: format(sum('leftAgainst')) });
  return (
    <p class="big since-the-vote">
      <Phrase of={had} /> {whole && <Phrase of={outcome} />}
      {reported && ` ${since.reported({ amount: reported })}`}
      {others.length > 0 && ` ${since.otherBreaches({ kind, goods: visit.say.list(others) })}`}
    </p>
  );
}

function linkTerm({ visit, shown, row }: UnitProps, term: Term): string | undefined {
  if (term === 'otherGains' || term === 'otherLosses' || isZero(row[term])) return undefined;
  const of = { materials: shown.materials === 'all' ? undefined : shown.materials.join(), unit: row.unit };
  const dayBefore = addDays(shown.from, -1);
  const path =
    term === 'stockAtStart'
      ? entryLinks.movements({ from: dayBefore, to: dayBefore }, 'inStock', of)
      : entryLinks.movements(shown, term === 'cameBack' ? 'stolen' : term, of);
  return linkEntries({ visit }, path);
}

/** What left against it is cut out of what went to outsiders. */
function listBarParts(row: Whereabouts) {
  const amounts = { ...row, passedOn: subtractAmounts(row.passedOn ?? '0', row.leftAgainst ?? '0') };
  return PARTS.flatMap((term) => (term === 'passedOn' ? ([term, 'leftAgainst'] as const) : term))
    .map((paint) => ({ paint, amount: amounts[paint] ?? '0' }))
    .filter(({ amount }) => Number(amount) > 0);
}

function UnitTable(props: UnitProps) {
  const { visit, kind, shown, row } = props;
  const { since, measures, custody } = visit.words.dashboards;
  const names = {
    ...measures,
    inStock: shown.hasEnded ? custody.stockAtEnd : since.stillHere,
    reported: since.ofWhichReported,
    leftAgainst: since.ofWhichAgainst({ kind }),
    otherGains: custody.otherChanges,
    otherLosses: custody.otherChanges,
    whole: since.whole,
  };
  const renderAmount = (name: Exclude<keyof Whereabouts, 'unit'>, to: string | undefined) => (
    <Linked to={to}>{formatExactAmounts(visit, [{ amount: row[name] ?? '0', unit: row.unit }])}</Linked>
  );
  const renderRow = (name: Exclude<keyof Whereabouts, 'unit'>, to?: string) => (
    <tr class={name}>
      <th scope="row">{names[name]}</th>
      <td class="n">{renderAmount(name, to)}</td>
    </tr>
  );
  const parts = PARTS.filter((term) => term === 'inStock' || term === 'passedOn' || !isZero(row[term]));
  return (
    <div class="chart whereabouts">
      <StackedBar parts={listBarParts(row)} />
      <table>
        <tbody>
          {parts.map((term) => [
            renderRow(term, linkTerm(props, term)),
            term === 'inStock' && !isZero(row.reported) && renderRow('reported', '#breaches'),
            term === 'passedOn' && !isZero(row.leftAgainst) && renderRow('leftAgainst', '#breaches'),
          ])}
        </tbody>
        <tfoot>{renderRow('whole')}</tfoot>
      </table>
      <p class="soft small">
        {SOURCES.filter((term) => !isZero(row[term])).map((term, index) => [
          index > 0 && ' + ',
          `${names[term]}: `,
          renderAmount(term, linkTerm(props, term)),
        ])}
      </p>
    </div>
  );
}

export function WhereItsMaterialWent(props: Props) {
  const { since, method, outflow } = props.visit.words.dashboards;
  const { totals } = props.shown;
  if (!totals?.[0]) return null;
  return (
    <Section id="since-the-vote" title={props.kind === 'protocol' ? since.title : outflow.title}>
      {totals.map((row) => (
        <UnitTable {...props} row={row} />
      ))}
      <p class="soft small">
        {since.method} {!showsLosses(totals[0]) && method.withheld}
      </p>
    </Section>
  );
}

export function NotCovered({ visit, kind, rule, shown }: Props) {
  const { dashboards, decisions } = visit.words;
  const { notCovered, hasEnded } = shown;
  if (!notCovered?.length) return null;
  const canPropose = kind === 'protocol' && !hasEnded && visit.viewer.member && !visit.isPast;
  return (
    <Section id="not-covered" title={dashboards.since.notCovered}>
      <p class="soft">{dashboards.since.aboutNotCovered({ kind })}</p>
      <div class="chart whereabouts">
        <table>
          <thead>
            <tr>
              <th scope="col">{dashboards.custody.material}</th>
              <th scope="col" class="n">
                {dashboards.measures.passedOn}
              </th>
            </tr>
          </thead>
          <tbody>
            {notCovered.map(({ material, name, amounts }) => (
              <tr>
                <th scope="row">{name}</th>
                <td class="n">
                  <Linked to={linkEntries({ visit }, entryLinks.movements(shown, 'passedOn', { material }))}>
                    {formatExactAmounts(visit, amounts)}
                  </Linked>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {canPropose && (
        <p class="foot">
          <a href={`/protocols/${rule}/change`}>{decisions.changing.change.link}</a>
        </p>
      )}
    </Section>
  );
}
