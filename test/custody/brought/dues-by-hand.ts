// Works out each member's due from a keeper's own notes. It shares no code with the service, and reads nothing from it.

export interface Note {
  readonly day: string;
  readonly kind: 'in' | 'loss' | 'run' | 'sale';
  /** A material in one unit. */
  readonly goods: string;
  /** What came in, or what left our stock. */
  amount: number;
  member?: string | undefined;
  /** For a run. */
  readonly products?: Readonly<Record<string, number>>;
  /** For a sale: what the buyer has kept, and what they pay for it. */
  kept?: number;
  money?: { readonly currency: string; readonly amount: number } | undefined;
}

interface Sack {
  readonly day: string;
  readonly member: string;
  amount: number;
}

const weigh = (sacks: readonly { amount: number }[]) => sacks.reduce((sum, { amount }) => sum + amount, 0);

/** Keyed by member, or by `nobody`. */
export function duesByHand(notes: readonly Note[], currency: string): Map<string, number> {
  const shelves = new Map<string, { sacks: Sack[]; loss: number }>();
  const shelf = (goods: string) => shelves.get(goods) ?? shelves.set(goods, { sacks: [], loss: 0 }).get(goods)!;

  /** Lays the days' sacks end to end, and cuts the row at the amount. */
  function cut(goods: string, amount: number): Sack[] {
    const { sacks, loss } = shelf(goods);
    const taken = sacks.map((sack) => {
      const ahead = weigh(sacks.filter(({ day }) => day < sack.day));
      const beside = weigh(sacks.filter(({ day }) => day === sack.day)) || 1;
      return { ...sack, amount: sack.amount * Math.max(0, Math.min(1, (amount + loss - ahead) / beside)) };
    });
    for (const [n, sack] of sacks.entries()) sack.amount -= taken[n]!.amount;
    shelf(goods).loss = 0;
    return [...taken, { day: '', member: 'nobody', amount: Math.max(0, amount - weigh(taken)) }];
  }

  const dues = new Map<string, number>();
  for (const day of [...new Set(notes.map((note) => note.day))].toSorted()) {
    const of = (kind: Note['kind']) => notes.filter((note) => note.day === day && note.kind === kind);
    for (const { goods, member = 'nobody', amount } of of('in')) shelf(goods).sacks.push({ day, member, amount });
    for (const { goods, amount } of of('loss')) shelf(goods).loss += amount;
    for (const { goods, amount, products = {} } of of('run')) {
      const used = cut(goods, amount);
      for (const [product, made] of Object.entries(products))
        shelf(product).sacks.push(...used.map((sack) => ({ ...sack, amount: (made * sack.amount) / weigh(used) })));
    }
    for (const [goods, sales] of Map.groupBy(of('sale'), (note) => note.goods)) {
      if (sales.every(({ kept }) => kept === 0)) {
        shelf(goods).loss += weigh(sales);
        continue;
      }
      const sold = cut(goods, weigh(sales));
      const income = weigh(sales.flatMap(({ money }) => (money?.currency === currency ? money : [])));
      for (const { member, amount } of sold)
        dues.set(member, (dues.get(member) ?? 0) + (income * amount) / weigh(sold));
    }
    for (const one of shelves.values()) one.loss = Math.min(one.loss, weigh(one.sacks));
  }
  return dues;
}
