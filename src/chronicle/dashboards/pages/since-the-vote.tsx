// What a protocol's or a barrier's page says about its material: a sentence, a bar with its table, and what it misses.
import { sumByUnit } from '#custody';
import type { CourseRef } from '#governance';
import { addDays, subtractAmounts, isPositive, negated, type Quantity } from '#kernel';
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
    sumByUnit((totals ?? []).map((row) => ({ amount: row[name] ?? '0', unit: row.unit }))).filter(isPositive);
  const format = (amounts: readonly Quantity[]) =>
    visit.say.list(amounts.map((one) => visit.formatWeighed(one).replaceAll(' ', '\u00A0'))) || undefined;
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
  const here = sum('inStock');
  const isOne = here.length === 1 && here[0]?.amount === '1';
  const against = sum('leftAgainst');
  const rest = format(sumByUnit([...sum('whole'), ...[...here, ...against].map(negated)]).filter(isPositive));
  const outcome = since.outcome({ kind, hasEnded, isOne, here: format(here), against: format(against) });
  return (
    <p class="big since-the-vote">
      <Phrase of={had} /> {whole && <Phrase of={outcome} />}
      {rest && ` ${since.rest({ amount: rest, isFurther: against.length > 0 })}`}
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

function UnitTable(props: UnitProps) {
  const { visit, kind, shown, row } = props;
  const { since, measures, custody } = visit.words.dashboards;
  const { unit, ...figures } = row;
  const amounts = { ...figures, allowed: subtractAmounts(row.passedOn ?? '0', row.leftAgainst ?? '0') };
  const bar = PARTS.flatMap((term) => (term === 'passedOn' ? (['leftAgainst', 'allowed'] as const) : term))
    .map((paint) => ({ paint, amount: amounts[paint] ?? '0' }))
    .filter(({ amount }) => Number(amount) > 0);
  const names = {
    ...measures,
    inStock: shown.hasEnded ? custody.stockAtEnd : since.stillHere,
    used: since.used,
    rejects: since.rejects,
    withMembers: since.ofWhichWithMembers,
    withOutsiders: since.ofWhichWithOutsiders,
    reported: since.ofWhichReported,
    leftAgainst: since.ofWhichAgainst({ kind }),
    allowed: since.ofWhichAllowed,
    otherGains: custody.otherChanges,
    otherLosses: custody.otherChanges,
    whole: since.whole,
  };
  const renderAmount = (name: keyof typeof amounts, to: string | undefined) => (
    <Linked to={to}>{formatExactAmounts(visit, [{ amount: amounts[name] ?? '0', unit }])}</Linked>
  );
  const renderRow = (name: keyof typeof amounts, to?: string) => (
    <tr class={name}>
      <th scope="row">{names[name]}</th>
      <td class="n">{renderAmount(name, to)}</td>
    </tr>
  );
  const renderPart = (name: keyof typeof amounts, to?: string) => !isZero(amounts[name]) && renderRow(name, to);
  const parts = PARTS.filter((term) => term === 'inStock' || term === 'passedOn' || !isZero(row[term]));
  return (
    <div class="chart whereabouts">
      <StackedBar parts={bar} />
      <table>
        <tbody>
          {parts.map((term) => [
            renderRow(term, linkTerm(props, term)),
            term === 'inStock' && [
              renderPart('reported', linkEntries({ visit }, '/open-matters')),
              renderPart('withOutsiders'),
              renderPart('withMembers'),
            ],
            term === 'passedOn' &&
              !isZero(row.leftAgainst) && [renderPart('leftAgainst', '#breaches'), renderPart('allowed')],
            term === 'used' && renderPart('rejects'),
          ])}
        </tbody>
        <tfoot>{renderRow('whole')}</tfoot>
      </table>
      <p class="soft small">
        {SOURCES.filter((term) => !isZero(row[term])).map((term, index) => [
          index > 0 && ' + ',
          <span>
            {names[term]}: {renderAmount(term, linkTerm(props, term))}
          </span>,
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
