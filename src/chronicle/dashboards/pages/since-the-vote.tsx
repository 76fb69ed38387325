// What a protocol's or a barrier's page shows of its material: bars with their tables, and what it misses.
import type { CourseRef } from '#governance';
import { addDays, subtractAmounts, isPositive } from '#kernel';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import {
  PARTS,
  SOURCES,
  showsLosses,
  type CoveredGroup,
  type SinceFirstCovered,
  type Term,
  type Whereabouts,
  findLastDayUncovered,
} from '../index.ts';
import { Linked, linkEntries, StackedBar } from './chart-parts.tsx';
import { entryLinks } from './links.ts';
import { formatDay } from './time-axis.tsx';
import { formatExactAmounts, nameMaterials } from './wording.ts';

export interface Props extends CourseRef {
  readonly visit: Visit;
  readonly hasEnded: boolean;
  readonly shown: SinceFirstCovered;
}

type UnitProps = Props & { readonly group: CoveredGroup; readonly row: Whereabouts };

const isZero = (amount: string | null): boolean => Number(amount) === 0;

const materialFilterOf = ({ materials }: CoveredGroup) => (materials === 'all' ? undefined : materials.join());

function linkTerm({ visit, group, row }: UnitProps, term: Term): string | undefined {
  if (term === 'otherGains' || term === 'otherLosses' || isZero(row[term])) return undefined;
  const of = { materials: materialFilterOf(group), unit: row.unit };
  const dayBefore = addDays(group.from, -1);
  const path =
    term === 'stockAtStart'
      ? entryLinks.movements({ from: dayBefore, to: dayBefore }, 'inStock', of)
      : entryLinks.movements(group, term === 'cameBack' ? 'stolen' : term, of);
  return linkEntries({ visit }, path);
}

function UnitTable(props: UnitProps) {
  const { visit, kind, hasEnded, group, row } = props;
  const { since, measures, custody } = visit.words.dashboards;
  const { unit, byName, withFacilities: _facilities, ofFormerMembers: _former, ...figures } = row;
  const amounts = { ...figures, allowed: subtractAmounts(row.passedOn ?? '0', row.leftAgainst ?? '0') };
  const bar = PARTS.flatMap((term) => (term === 'passedOn' ? (['leftAgainst', 'allowed'] as const) : term))
    .map((paint) => ({ paint, amount: amounts[paint] ?? '0' }))
    .filter(({ amount }) => Number(amount) > 0);
  const names = {
    ...measures,
    inStock: hasEnded || group.isDropped ? custody.stockAtEnd : since.stillHere,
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
              byName?.map(({ partOf, id, amount }) => (
                <tr class="named">
                  <th scope="row">{since.named[partOf]({ name: visit.name(id) })}</th>
                  <td class="n">{formatExactAmounts(visit, [{ amount, unit }])}</td>
                </tr>
              )),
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

function Wait({ visit, group }: Pick<UnitProps, 'visit' | 'group'>) {
  if (!group.wait?.passedOn.some(isPositive)) return null;
  const { from, to, passedOn } = group.wait;
  const link = linkTo(
    linkEntries({ visit }, entryLinks.movements({ from, to }, 'passedOn', { materials: materialFilterOf(group) })),
  );
  const days = { from: formatDay(visit, from), start: formatDay(visit, group.from) };
  return (
    <p>
      <Phrase of={visit.words.dashboards.since.wait({ ...days, link, amount: formatExactAmounts(visit, passedOn) })} />
    </p>
  );
}

/** A group has a heading only if there are several, or if it was dropped. */
export function WhereItsMaterialWent(props: Props) {
  const { visit, kind, shown } = props;
  const { since, method, outflow } = visit.words.dashboards;
  const [first] = shown.groups.flatMap(({ totals }) => totals);
  if (!first && !shown.groups.some(({ wait }) => wait?.passedOn.some(isPositive))) return null;
  const describe = ({ materials, from, to, isDropped }: CoveredGroup): string =>
    since.group({
      materials: nameMaterials(visit, materials),
      from: formatDay(visit, from),
      to: isDropped ? formatDay(visit, to) : undefined,
    });
  return (
    <Section id="since-the-vote" title={kind === 'protocol' ? since.title : outflow.title}>
      {shown.groups.map((group) => [
        (shown.groups.length > 1 || group.isDropped) && <h3>{describe(group)}</h3>,
        <Wait visit={visit} group={group} />,
        group.totals.length === 0 && <p class="soft">{since.none}</p>,
        group.totals.map((row) => <UnitTable {...props} group={group} row={row} />),
      ])}
      <p class="soft small">
        {since.method} {first && !showsLosses(first) && method.withheld}
      </p>
    </Section>
  );
}

export function NotCovered({ visit, kind, rule, hasEnded, shown }: Props) {
  const { dashboards, decisions } = visit.words;
  const { notCovered } = shown;
  if (notCovered.length === 0) return null;
  const daysUncovered = (material: string) => ({
    from: shown.from,
    to: findLastDayUncovered(shown.groups, material) ?? shown.to,
  });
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
                  <Linked
                    to={linkEntries({ visit }, entryLinks.movements(daysUncovered(material), 'passedOn', { material }))}
                  >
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
