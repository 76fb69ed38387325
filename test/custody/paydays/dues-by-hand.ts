// Works out each member's due from a keeper's own notes. It shares no code with the service, and reads nothing from it.

export interface PaydayNote {
  /** In reais, for the new loads by weight or equally. */
  readonly share?: { readonly method: 'weight' | 'equally'; readonly amount: number } | undefined;
  /** The part of the sales that was kept for costs, by currency. */
  readonly rates: Readonly<Record<string, number>>;
}

export interface Note {
  readonly time: number;
  readonly kind: 'in' | 'loss' | 'find' | 'run' | 'sale';
  /** A material in one unit. Oil is in litres. */
  readonly goods: string;
  /** What came in, or what left our stock. */
  amount: number;
  member?: string | undefined;
  /** The first payday after a load was entered, or after a sale got a price. */
  payday?: PaydayNote | undefined;
  /** For a run. */
  readonly products?: Readonly<Record<string, number>>;
  /** For a sale: what the buyer has kept, and what they pay for it. */
  kept?: number;
  money?: { readonly currency: string; readonly amount: number } | undefined;
}

interface Sack {
  readonly day: number;
  readonly member: string;
  amount: number;
  /** What it has lost since the last sale or run. */
  lost: number;
}

const sum = <T>(some: readonly T[], of: (one: T) => number) => some.reduce((all, one) => all + of(one), 0);
const weigh = (sacks: readonly { amount: number }[]) => sum(sacks, ({ amount }) => amount);
const sharesAmount = (note: Note) => note.kind === 'in' && note.member && note.goods !== 'oil' && note.payday?.share;

/** All that is due so far, and what waits of each material. Both are keyed by member, or by `nobody`. */
export function duesByHand(notes: readonly Note[], currency: string) {
  const shelves = new Map<string, Sack[]>();
  const shelf = (goods: string) => shelves.get(goods) ?? shelves.set(goods, []).get(goods)!;
  const dues = new Map<string, number>();
  const owe = (member: string, amount: number) => dues.set(member, (dues.get(member) ?? 0) + amount);

  /** Lays the days' sacks end to end, and cuts the row at the amount. */
  function cut(goods: string, amount: number): Sack[] {
    const taken: Sack[] = [];
    let ahead = 0;
    for (const [, sacks] of [...Map.groupBy(shelf(goods), ({ day }) => day)].toSorted(([a], [b]) => a - b)) {
      const part = Math.max(0, Math.min(1, (amount - ahead) / (weigh(sacks) || 1)));
      ahead += weigh(sacks);
      taken.push(...sacks.map((sack) => ({ ...sack, amount: sack.amount * part, lost: 0 })));
      for (const sack of sacks) Object.assign(sack, { amount: sack.amount * (1 - part), lost: 0 });
    }
    shelves.set(
      goods,
      shelf(goods).filter((sack) => sack.amount > 0),
    );
    return taken.filter((sack) => sack.amount > 0);
  }

  function shift(goods: string, gain: (sack: Sack) => number): void {
    for (const sack of shelf(goods))
      Object.assign(sack, { amount: sack.amount + gain(sack), lost: sack.lost - gain(sack) });
  }

  for (const note of notes.toSorted((a, b) => a.time - b.time)) {
    const { kind, goods, amount, member = 'nobody', money, products = {} } = note;
    const day = Math.floor(note.time / 86_400_000);
    const [there, lost] = [weigh(shelf(goods)), sum(shelf(goods), (sack) => sack.lost)];
    if (kind === 'in') shelf(goods).push({ day, member: sharesAmount(note) ? 'nobody' : member, amount, lost: 0 });
    else if (kind === 'find') {
      if (lost > 0) shift(goods, (sack) => sack.lost * Math.min(1, amount / lost));
      if (amount > lost) shelf(goods).push({ day, member, amount: amount - lost, lost: 0 });
    } else if (kind === 'run') {
      const used = cut(goods, amount);
      for (const [product, made] of Object.entries(products))
        shelf(product).push(...used.map((sack) => ({ ...sack, amount: (made * sack.amount) / amount })));
    } else if (kind === 'loss' || note.kept === 0) shift(goods, (sack) => (-sack.amount * amount) / (there || 1));
    else {
      const net = money?.currency === currency ? money.amount * (1 - (note.payday?.rates[currency] ?? 0)) : 0;
      for (const sack of cut(goods, amount)) owe(sack.member, (net * sack.amount) / amount);
    }
  }
  for (const [payday, loads] of Map.groupBy(notes.filter(sharesAmount), (note) => note.payday!)) {
    const members = Map.groupBy(loads, (note) => note.member!);
    for (const [member, own] of currency === 'BRL' ? members : []) {
      const { method, amount } = payday.share!;
      owe(member, amount * (method === 'equally' ? 1 / members.size : weigh(own) / weigh(loads)));
    }
  }
  const waiting = (goods: string, member: string) => weigh(shelf(goods).filter((sack) => sack.member === member));
  return { dues, waiting };
}
