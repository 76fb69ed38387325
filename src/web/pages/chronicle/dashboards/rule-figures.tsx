// Where a rule's material is, summed over all that it still covers: two tiles and a bar.
import { coversMaterial } from '#community';
import { isBetween, type Breach } from '#custody';
import { isPositive, type Quantity } from '#kernel';
import { Tile } from '#web/kit/tile.tsx';
import type { Visit } from '#web/visit.ts';
import { total, type CoveredGroup, type Term, type Whereabouts } from '#chronicle/dashboards';
import { Breakdown, Linked } from './chart-parts.tsx';
import { linkTerm, type Props } from './since-the-vote.tsx';

type Figure = Exclude<keyof Whereabouts, 'unit' | 'byName'>;

export const listKept = ({ shown }: Props): CoveredGroup[] => shown.groups.filter(({ isDropped }) => !isDropped);

/** One amount for each unit that has any. Weights come first. */
export const sumKept = ({ shown }: Props, ...figures: readonly Figure[]): Quantity[] =>
  shown.totals.map((row) => ({ amount: total(figures.map((one) => row[one])), unit: row.unit })).filter(isPositive);

export const formatAmounts = (visit: Visit, amounts: readonly Quantity[]): string =>
  visit.say.list(amounts.map((one) => visit.formatWeighed(one).replaceAll(' ', '\u00A0'))) || '0';

/** A sum of several tables has no list of its own, and leads to those tables. */
function linkSum(props: Props, terms: readonly Term[]): string | undefined {
  const [only, second] = listKept(props).flatMap((group) =>
    group.totals.flatMap((row) => terms.filter((term) => Number(row[term]) > 0).map((term) => ({ group, row, term }))),
  );
  return second ? '#exact-figures' : only && linkTerm({ ...props, ...only }, only.term);
}

const amountIn = (amounts: readonly Quantity[], { unit }: Quantity): Quantity =>
  amounts.find((one) => one.unit === unit) ?? { amount: '0', unit };

export function StillHereTile(props: Props) {
  const { visit, hasEnded } = props;
  const { since } = visit.words.dashboards;
  const here = sumKept(props, 'inStock');
  const [whole, ...others] = sumKept(props, 'whole');
  const format = (amount: Quantity): string => formatAmounts(visit, [amount]);
  const besides = others.map((all) => {
    const part = amountIn(here, all);
    return part.amount === all.amount ? format(all) : since.partOf({ part: format(part), whole: format(all) });
  });
  const note = whole ? since.of({ whole: format(whole), others: visit.say.list(besides) }) : since.none;
  return (
    <Tile title={hasEnded ? since.stayedHere : since.stillHere} notes={[note]}>
      <Linked to={linkSum(props, ['inStock'])}>{whole ? format(amountIn(here, whole)) : '0'}</Linked>
    </Tile>
  );
}

/** Whether a breach is in the rule's figures. Those of products, and of materials that it has dropped, are not. */
export function isInFigures(props: Props, { state, lines, occurredAt }: Breach): boolean {
  const isCounted = (material: string) =>
    listKept(props).some((one) => coversMaterial(one, material) && isBetween(occurredAt, one));
  return state === 'booked' && lines.some(({ broke, material }) => broke.length > 0 && isCounted(material));
}

/** A reader who may not see breaches gets no tile, rather than a zero. */
export function LeftAgainstTile({ breaches, ...props }: Props & { readonly breaches: readonly Breach[] }) {
  const { visit, shown } = props;
  const { since } = visit.words.dashboards;
  if (shown.otherBreaches === null) return null;
  const against = sumKept(props, 'leftAgainst');
  const count = breaches.filter((one) => isInFigures(props, one)).length;
  const figure = formatAmounts(visit, against);
  return (
    <Tile title={since.leftAgainst} notes={[count > 0 && since.breaches({ count })]}>
      {against.length > 0 ? (
        <a class="against" href="#breaches">
          {figure}
        </a>
      ) : (
        figure
      )}
    </Tile>
  );
}

/** The bar has the first unit only, since pieces cannot be added to weights. */
export function WhereItIs(props: Props) {
  const { visit, hasEnded } = props;
  const { since, measures, custody } = visit.words.dashboards;
  const [whole] = sumKept(props, 'whole');
  if (!whole) return null;
  const all: readonly (readonly [name: string, paint: Term, ...others: Term[]])[] = [
    [hasEnded ? since.stayedHere : since.stillHere, 'inStock'],
    [since.used, 'used'],
    [measures.disposed, 'disposed'],
    [measures.lostOrStolen, 'lost', 'stolen'],
    [custody.otherChanges, 'otherLosses'],
    [measures.passedOn, 'passedOn'],
  ];
  const parts = all
    .map(([name, ...terms]) => ({ name, paint: terms[0], terms, amounts: sumKept(props, ...terms) }))
    .filter(({ paint, amounts }) => amounts.length > 0 || paint === 'inStock' || paint === 'passedOn');
  const bar = parts.map(({ paint, amounts }) => ({ paint, ...amountIn(amounts, whole) })).filter(isPositive);
  const lines = parts.map(({ name, paint, terms, amounts }) => ({
    name,
    paint,
    // The tile has the stock's other units.
    figure: (
      <Linked to={linkSum(props, terms)}>
        {formatAmounts(visit, paint === 'inStock' ? [amountIn(amounts, whole)] : amounts)}
      </Linked>
    ),
  }));
  return <Breakdown parts={bar} lines={lines} />;
}
