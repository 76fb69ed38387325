// The exact figures of a protocol's or a barrier's material: a table for each unit, and each time that it was covered.
import type { ComponentChildren } from 'preact';
import type { CourseRef } from '#governance';
import { subtractAmounts } from '#kernel';
import type { Visit } from '#web/visit.ts';
import {
  PARTS,
  SOURCES,
  type CoveredGroup,
  type SinceFirstCovered,
  type Term,
  type Whereabouts,
} from '#chronicle/dashboards';
import { Linked, linkEntries } from './chart-parts.tsx';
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

export const materialFilterOf = ({ materials }: CoveredGroup) => (materials === 'all' ? undefined : materials.join());

export function linkTerm({ visit, group, row }: UnitProps, term: Term): string | undefined {
  if (term === 'otherGains' || term === 'otherLosses' || isZero(row[term])) return undefined;
  const of = { materials: materialFilterOf(group), unit: row.unit };
  const path =
    term === 'stockAtStart'
      ? entryLinks.movements({ from: group.from, to: group.from, until: group.since }, 'inStock', of)
      : entryLinks.movements(
          term === 'inStock' ? { ...group, since: undefined } : group,
          term === 'cameBack' ? 'stolen' : term,
          of,
        );
  return linkEntries({ visit }, path);
}

function UnitTable(props: UnitProps) {
  const { visit, kind, hasEnded, group, row } = props;
  const { since, measures, custody } = visit.words.dashboards;
  const { unit, byName, withFacilities: _facilities, ofFormerMembers: _former, ...figures } = row;
  const amounts = { ...figures, allowed: subtractAmounts(row.passedOn ?? '0', row.leftAgainst ?? '0') };
  const names = {
    ...measures,
    inStock: group.isDropped ? custody.stockAtEnd : hasEnded ? since.stayedHere : since.stillHere,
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

/** A group has a heading only if there are several, or if it was dropped. Undefined if we had nothing. */
export function renderExactFigures(props: Props): ComponentChildren {
  const { visit, shown } = props;
  const { since } = visit.words.dashboards;
  if (shown.groups.every(({ totals }) => totals.length === 0)) return undefined;
  const describe = ({ materials, from, to, isDropped }: CoveredGroup): string =>
    since.group({
      materials: nameMaterials(visit, materials),
      from: formatDay(visit, from),
      to: isDropped ? formatDay(visit, to) : undefined,
    });
  return shown.groups.map((group) => [
    (shown.groups.length > 1 || group.isDropped) && <h3>{describe(group)}</h3>,
    group.totals.length === 0 && <p class="soft">{since.none}</p>,
    group.totals.map((row) => <UnitTable {...props} group={group} row={row} />),
  ]);
}
