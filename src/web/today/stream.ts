// The stock as a stream: from where it came, over what it is, to who holds it. Drawn once for all who look, until a lot moves.
import { sankey, sankeyLinkHorizontal, type SankeyLink, type SankeyNode } from 'd3-sankey';
import { totalMassOfFlows, type Flow, type Flows } from '#custody';

type Side = 'source' | 'material' | 'holder';

export interface Knot {
  readonly side: Side;
  /** Provenance, code of the material, or holder: a party's id, or one of `TOGETHER`. null for all others together. */
  readonly id: string | null;
  readonly kg: number;
  readonly x: number;
  readonly y: number;
  readonly height: number;
}

interface Band {
  readonly path: string;
  readonly width: number;
  /** Of the knot that it leads to: to a material, or to a holder. */
  readonly to: { readonly side: Side; readonly id: string | null };
}

export interface Stream {
  readonly kg: number;
  readonly knots: readonly Knot[];
  readonly bands: readonly Band[];
  /** All sums, for the table. */
  readonly flows: Flows;
}

export const SIZE = { width: 1060, height: 400, left: 250, right: 230, knot: 12 } as const;

/** Holders that are not told one by one. */
export const TOGETHER = { members: 'members', outsiders: 'outsiders' } as const;

/** Knots of each side; smaller ones are put together. */
const MOST = 9;

const kgOf = (some: readonly Flow[]): number => Number(totalMassOfFlows(some).amount);

/** Flows by what a function gives, the largest sum first. */
function grouped(
  flows: readonly Flow[],
  by: (flow: Flow) => string | null,
): readonly (readonly [id: string | null, kg: number])[] {
  const groups = new Map<string | null, Flow[]>();
  for (const flow of flows) groups.set(by(flow), [...(groups.get(by(flow)) ?? []), flow]);
  return [...groups].map(([id, some]) => [id, kgOf(some)] as const).toSorted((a, b) => b[1] - a[1]);
}

/** The largest by their own name, the others as null. */
function largest(
  flows: readonly Flow[],
  by: (flow: Flow) => string | null,
  most = MOST,
): (flow: Flow) => string | null {
  const named = new Set(
    grouped(flows, by)
      .slice(0, most)
      .map(([id]) => id),
  );
  return (flow) => (named.has(by(flow)) ? by(flow) : null);
}

/** The largest on top, and at the end what is with outsiders. */
const inOrder = (a: Placed, b: Placed): number =>
  Number(a.id === TOGETHER.outsiders) - Number(b.id === TOGETHER.outsiders) || (b.value ?? 0) - (a.value ?? 0);

interface Node {
  readonly side: Side;
  readonly id: string | null;
}
type Placed = SankeyNode<Node, object>;

const keyOf = ({ side, id }: Node): string => `${side} ${id ?? ''}`;

const round = (n: number | undefined): number => Math.round((n ?? 0) * 10) / 10;

/** A curve with as few figures as it takes. */
const pathOf = (link: SankeyLink<Node, object>): string =>
  (sankeyLinkHorizontal<Node, object>()(link) ?? '').replace(/\d+\.\d+/g, (n) => String(round(Number(n))));

/** `isOutside`: whether a party is none of the community's own. */
export function streamOf(flows: Flows, isOutside: (party: string) => boolean): Stream {
  const materialOf = largest(flows.sources, ({ material }) => material);
  const sourceOf = largest(flows.sources, ({ end }) => end);
  const holderOf = largest(flows.holders, ({ end }) =>
    end === null ? TOGETHER.members : isOutside(end) ? TOGETHER.outsiders : end,
  );
  const links = new Map<string, { source: string; target: string; value: number }>();
  const nodes = new Map<string, Node>();
  const join = (from: Node, to: Node, flow: Flow): void => {
    const [source, target] = [keyOf(from), keyOf(to)];
    nodes.set(source, from).set(target, to);
    const known = links.get(`${source}>${target}`);
    links.set(`${source}>${target}`, { source, target, value: (known?.value ?? 0) + Number(flow.quantity.amount) });
  };
  for (const flow of flows.sources)
    join({ side: 'source', id: sourceOf(flow) }, { side: 'material', id: materialOf(flow) }, flow);
  for (const flow of flows.holders)
    join({ side: 'material', id: materialOf(flow) }, { side: 'holder', id: holderOf(flow) }, flow);
  if (links.size === 0) return { kg: 0, knots: [], bands: [], flows };
  const drawn = sankey<Node, object>()
    .nodeId(keyOf as never)
    .nodeWidth(SIZE.knot)
    .nodePadding(18)
    .nodeSort(inOrder)
    .extent([
      [SIZE.left, 6],
      [SIZE.width - SIZE.right, SIZE.height - 6],
    ])({ nodes: [...nodes.values()].map((one) => ({ ...one })), links: [...links.values()] });
  return {
    kg: kgOf(flows.sources),
    knots: drawn.nodes.map(({ side, id, value = 0, x0, y0, y1 }) => ({
      side,
      id,
      kg: value,
      x: round(x0),
      y: round(y0),
      height: Math.max(1, round((y1 ?? 0) - (y0 ?? 0))),
    })),
    bands: drawn.links
      .map((link) => ({ path: pathOf(link), width: Math.max(0.8, round(link.width)), to: link.target as Placed }))
      .map(({ to: { side, id }, ...band }) => ({ ...band, to: { side, id } })),
    flows,
  };
}
