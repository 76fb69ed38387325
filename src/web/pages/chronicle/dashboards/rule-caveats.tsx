// What changes the answer to "Is it working?": a labelled row for each thing that the tiles hide or leave out.
import type { ComponentChildren, VNode } from 'preact';
import type { Breach } from '#custody';
import type { BreachesAbout } from '#web/pages/custody/breaches/lists.tsx';
import { describeBreach } from '#web/pages/custody/breaches/wording.ts';
import { isPositive } from '#kernel';
import { describeGoods } from '#web/kit/amount.tsx';
import { materialInWords } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';
import { findLastDayUncovered, type CoveredGroup, type MaterialAmounts } from '#chronicle/dashboards';
import { Linked, linkEntries } from './chart-parts.tsx';
import { entryLinks } from './links.ts';
import { formatAmounts, isInFigures, listKept, sumKept } from './rule-figures.tsx';
import { materialFilterOf, type Props } from './since-the-vote.tsx';
import { formatDay } from './time-axis.tsx';
import { nameMaterials } from './wording.ts';

interface Caveat {
  readonly label: string;
  readonly id?: string;
  readonly isBreach?: boolean;
  /** The row is left out if there are none. */
  readonly lines: readonly ComponentChildren[];
}

function listBreachRows(visit: Visit, { sources, rows }: BreachesAbout, props: Props | undefined): Caveat[] {
  const { labels } = visit.words.custody.breaches;
  const { since } = visit.words.dashboards;
  function labelOf(breach: Breach): string {
    const { outcome } = breach;
    if (outcome === 'waiting' || outcome === 'declined') return since.reports[outcome];
    const isOmitted = outcome === 'breach' && props && listKept(props).length > 0 && !isInFigures(props, breach);
    return isOmitted ? since.otherBreaches : labels[outcome];
  }
  const renderLine = (breach: Breach) => (
    <p>
      <a href={visit.to(`/breaches/${breach.key}`)}>{describeBreach(sources, breach)}</a>,{' '}
      {visit.say.day(breach.occurredAt)}
    </p>
  );
  const isBreach = (one: Breach): boolean => one.outcome === 'breach';
  const sorted = rows.toSorted((a, b) => Number(isBreach(b)) - Number(isBreach(a)));
  return [...Map.groupBy(sorted, labelOf)].map(([label, own], index) => ({
    label,
    lines: own.map(renderLine),
    isBreach: own.some(isBreach),
    ...(index === 0 && { id: 'breaches' }),
  }));
}

function renderNotCovered({ visit, shown }: Props) {
  const renderGoods = ({ material, amounts }: MaterialAmounts) => {
    const days = { ...shown, to: findLastDayUncovered(shown.groups, material) ?? shown.to };
    const goods = amounts.map((amount) =>
      describeGoods(visit, amount, materialInWords(visit, material), formatAmounts(visit, [amount])),
    );
    const to = linkEntries({ visit }, entryLinks.movements(days, 'passedOn', { material }));
    return <Linked to={to}>{visit.say.list(goods)}</Linked>;
  };
  const goods = shown.notCovered.map((one, index) => [index > 0 && ', ', renderGoods(one)]);
  return goods.length > 0 ? [[visit.words.dashboards.since.wentUncovered, ' ', goods]] : [];
}

function renderWait(visit: Visit, group: CoveredGroup) {
  const { wait } = group;
  const amounts = wait?.passedOn.filter(isPositive) ?? [];
  if (!wait || amounts.length === 0) return [];
  const entries = entryLinks.movements({ ...wait, until: group.since }, 'passedOn', {
    materials: materialFilterOf(group),
  });
  const rest = { materials: nameMaterials(visit, group.materials), when: visit.formatDayAndTime(group.since) };
  return (
    <p>
      <Linked to={linkEntries({ visit }, entries)}>{formatAmounts(visit, amounts)}</Linked>{' '}
      {visit.words.dashboards.since.waited(rest)}
    </p>
  );
}

function listFigureRows(props: Props): Caveat[] {
  const { visit, shown } = props;
  const { since } = visit.words.dashboards;
  const kept = listKept(props);
  const here = sumKept(props, 'inStock');
  function listPartOfStock(figure: 'reported' | 'withOutsiders' | 'ofFormerMembers', to?: string) {
    const part = sumKept(props, figure);
    const whole = here.filter(({ unit }) => part.some((one) => one.unit === unit));
    const text = since.ofStock({ part: formatAmounts(visit, part), whole: formatAmounts(visit, whole) });
    return part.length > 0 ? [<Linked to={to}>{text}</Linked>] : [];
  }
  const later = kept
    .filter((group) => group.since !== shown.since)
    .map(({ materials, from }) =>
      since.later({ materials: nameMaterials(visit, materials), from: formatDay(visit, from) }),
    );
  const isKept = (code: string) => kept.some(({ materials }) => materials === 'all' || materials.includes(code));
  const dropped = shown.groups.flatMap(({ isDropped, materials, to }) => {
    const gone = isDropped && materials !== 'all' ? materials.filter((code) => !isKept(code)) : [];
    return gone.length > 0 ? since.dropped({ materials: nameMaterials(visit, gone), day: formatDay(visit, to) }) : [];
  });
  return [
    { label: since.reported, lines: listPartOfStock('reported', linkEntries({ visit }, '/open-matters')) },
    { label: since.notCovered, id: 'not-covered', lines: renderNotCovered(props) },
    { label: since.coveredLater, lines: later.map((text) => <p>{text}</p>) },
    { label: since.noLongerCovered, lines: dropped.map((text) => <p>{text}</p>) },
    { label: since.withOutsiders, lines: listPartOfStock('withOutsiders') },
    { label: since.ofFormerMembers, lines: listPartOfStock('ofFormerMembers') },
    { label: since.leftBefore, lines: shown.groups.flatMap((group) => renderWait(visit, group)) },
  ];
}

/** @param props undefined if the reader may not see the rule's figures */
export const listCaveats = (visit: Visit, breaches: BreachesAbout, props: Props | undefined): VNode[] =>
  [...listBreachRows(visit, breaches, props), ...(props ? listFigureRows(props) : [])]
    .filter(({ lines }) => lines.length > 0)
    .map(({ label, id, isBreach, lines }) => (
      <div id={id}>
        <dt class={isBreach ? 'against' : undefined}>{label}</dt>
        <dd>{lines}</dd>
      </div>
    ));
