// How often material was kept from outsiders. Siphon attempts and blocked offers each have a list of their own.
import type { Period } from '#kernel';
import type { Kept } from '../index.ts';
import { Linked, linkEntries, type ChartProps } from './chart-parts.tsx';
import { entryLinks } from './links.ts';

const KINDS = ['siphonAttempts', 'blockedOffers'] as const;

export interface KeptProps extends ChartProps {
  readonly kept: Kept;
  /** The dashboard's, by default. */
  readonly period?: Period;
  readonly of?: { readonly protocol?: string; readonly party?: string };
}

function listParts({ kept, period, of, ...props }: KeptProps) {
  const { dashboard } = props;
  const filters = { ...of, material: dashboard.material ?? undefined, outsiders: 'true' };
  return KINDS.filter((kind) => kept[kind] > 0).map((kind) => ({
    kind,
    to: linkEntries(props, entryLinks[kind](period ?? dashboard, filters)),
  }));
}

/** The sum. It opens the list if there is only one. */
export function KeptCount(props: KeptProps) {
  const [first, second] = listParts(props);
  return <Linked to={second ? undefined : first?.to}>{props.visit.say.number(props.kept.count)}</Linked>;
}

/** `2 siphon attempts`, `1 blocked offer`, or both. */
export function KeptParts(props: KeptProps) {
  const { visit, kept } = props;
  return (
    <span class="parts">
      {listParts(props).map(({ kind, to }, index) => [
        index > 0 && ' ',
        <span>
          <Linked to={to}>
            {visit.words.dashboards.kept[kind]({ count: kept[kind], formatted: visit.say.number(kept[kind]) })}
          </Linked>
        </span>,
      ])}
    </span>
  );
}
