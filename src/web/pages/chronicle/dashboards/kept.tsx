// How often outsiders were refused. Siphon attempts and blocked offers each have a list of their own.
import type { Period } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { Kept } from '#chronicle/dashboards';
import { Linked, linkEntries, type ChartProps } from './chart-parts.tsx';
import { entryLinks } from './links.ts';

const KINDS = ['siphonAttempts', 'blockedOffers'] as const;

interface KeptProps extends ChartProps {
  readonly kept: Kept;
  /** The dashboard's, by default. */
  readonly period?: Period;
  readonly of?: { readonly protocol?: string; readonly party?: string };
}

/** `2 siphon attempts`, `1 blocked offer`, or both. */
export const listKeptParts = ({ words, say }: Visit, kept: Kept) =>
  KINDS.filter((kind) => kept[kind] > 0).map((kind) => ({
    kind,
    text: words.dashboards.kept[kind]({ count: kept[kind], formatted: say.number(kept[kind]) }),
  }));

function linkParts({ kept, period, of, ...props }: KeptProps) {
  const { visit, dashboard } = props;
  const filters = { ...of, material: dashboard.material ?? undefined, outsiders: 'true' };
  return listKeptParts(visit, kept).map(({ kind, text }) => ({
    text,
    to: linkEntries(props, entryLinks[kind](period ?? dashboard, filters)),
  }));
}

/** The sum. It opens the list if there is only one. */
export function KeptCount(props: KeptProps) {
  const [first, second] = linkParts(props);
  return <Linked to={second ? undefined : first?.to}>{props.visit.say.number(props.kept.count)}</Linked>;
}

export const KeptParts = (props: KeptProps) => (
  <span class="parts">
    {linkParts(props).map(({ text, to }, index) => [
      index > 0 && ' ',
      <span>
        <Linked to={to}>{text}</Linked>
      </span>,
    ])}
  </span>
);

/** The sum in a row. If it is made of two lists, it unfolds to them. */
export function KeptInRow(props: KeptProps) {
  const [, second] = linkParts(props);
  if (second?.to === undefined) return <KeptCount {...props} />;
  return (
    <details class="kept-parts">
      <summary>{props.visit.say.number(props.kept.count)}</summary>
      <small>
        <KeptParts {...props} />
      </small>
    </details>
  );
}
