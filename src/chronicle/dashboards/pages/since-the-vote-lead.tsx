// The sentences that sum up where a protocol's or a barrier's material went.
import { sumByUnit } from '#custody';
import { isPositive, negated, type Quantity } from '#kernel';
import { describeExactAmount } from '#web/kit/amount.tsx';
import { materialInWords } from '#web/kit/clause.ts';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import type { CoveredGroup, MaterialAmounts, Whereabouts } from '../index.ts';
import type { Props } from './since-the-vote.tsx';
import { formatDay } from './time-axis.tsx';
import { nameMaterials } from './wording.ts';

const format = (visit: Visit, amounts: readonly Quantity[]): string | undefined =>
  visit.say.list(amounts.map((one) => visit.formatWeighed(one).replaceAll(' ', '\u00A0'))) || undefined;

const listGoods = (visit: Visit, goods: readonly MaterialAmounts[] | null): string[] =>
  (goods ?? []).flatMap(({ material, amounts }) =>
    amounts.map((amount) => describeExactAmount(visit, amount, materialInWords(visit, material))),
  );

const listBreachesBeforeDrop = (visit: Visit, { isDropped, materials, totals }: CoveredGroup): string[] =>
  (isDropped ? totals : [])
    .map(({ leftAgainst, unit }) => ({ amount: leftAgainst ?? '0', unit }))
    .filter(isPositive)
    .map((amount) => describeExactAmount(visit, amount, nameMaterials(visit, materials)));

const listMaterials = (groups: readonly CoveredGroup[]): string[] => [
  ...new Set(groups.flatMap(({ materials }) => (materials === 'all' ? [] : materials))),
];

/** What went to outsiders without being in the sum, and the materials that count from another day or no longer. */
function describeLeftOut({ visit, kind, shown }: Props, kept: readonly CoveredGroup[]) {
  const { since } = visit.words.dashboards;
  const waited = kept.map(({ wait, materials }) => {
    const amount = format(visit, wait?.passedOn.filter(isPositive) ?? []);
    return amount && since.waited({ amount, materials: nameMaterials(visit, materials) });
  });
  const dropped = listMaterials(shown.groups).filter((code) => !listMaterials(kept).includes(code));
  const earlier = shown.groups.flatMap((group) => listBreachesBeforeDrop(visit, group));
  const breaches = visit.say.list([...earlier, ...listGoods(visit, shown.otherBreaches)]);
  const notCovered = visit.say.list(listGoods(visit, shown.notCovered));
  return [
    ...waited,
    breaches && since.otherBreaches({ kind, goods: breaches }),
    notCovered && since.wentUncovered({ goods: notCovered }),
    ...kept
      .filter(({ from }) => from !== kept[0]?.from)
      .map(({ materials, from }) =>
        since.later({ materials: nameMaterials(visit, materials), from: formatDay(visit, from) }),
      ),
    dropped.length > 0 && since.dropped({ materials: nameMaterials(visit, dropped) }),
  ];
}

/** @param materials the present list, which is not empty */
export function SinceTheVoteLead({ materials, ...props }: Props & Pick<CoveredGroup, 'materials'>) {
  const { visit, kind, hasEnded, shown } = props;
  const { since } = visit.words.dashboards;
  const kept = shown.groups.filter(({ isDropped }) => !isDropped);
  const totals = kept.flatMap((group) => group.totals);
  const sum = (name: Exclude<keyof Whereabouts, 'unit' | 'byName'>): Quantity[] =>
    sumByUnit(totals.map((row) => ({ amount: row[name] ?? '0', unit: row.unit }))).filter(isPositive);
  const whole = format(visit, sum('whole'));
  const had = since.had({
    from: formatDay(visit, kept[0]?.from ?? shown.from),
    to: hasEnded ? formatDay(visit, shown.to) : undefined,
    whole,
    materials: materials === 'all' ? since.anyMaterial : nameMaterials(visit, materials),
  });
  const here = sum('inStock');
  const isOne = here.length === 1 && here[0]?.amount === '1';
  const against = sum('leftAgainst');
  const rest = format(visit, sumByUnit([...sum('whole'), ...[...here, ...against].map(negated)]).filter(isPositive));
  const reported = format(visit, sum('reported'));
  const ofFormer = format(visit, sum('ofFormerMembers'));
  const outcome = since.outcome({ kind, hasEnded, isOne, here: format(visit, here), against: format(visit, against) });
  const more = [
    rest && since.rest({ amount: rest, isFurther: against.length > 0 }),
    reported && since.reported({ amount: reported }),
    ofFormer && since.ofFormerMembers({ amount: ofFormer }),
    ...describeLeftOut(props, kept),
  ];
  return (
    <p class="big since-the-vote">
      <Phrase of={had} /> {whole && <Phrase of={outcome} />} {more.filter(Boolean).join(' ')}
    </p>
  );
}
