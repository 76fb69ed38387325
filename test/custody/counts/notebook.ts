// A keeper's notebook about one heap: random true slips, what plain arithmetic makes of them, and how each is typed.
import * as fc from 'fast-check';
import { officeStream } from '#community/directory/office.ts';
import { ConfirmCorrection, CorrectEntry } from '#custody/corrections/correction.commands.ts';
import { ConfirmCountedLot, CountPlace } from '#custody/counts/count.commands.ts';
import { stockCountsView } from '#custody/counts/counts.view.ts';
import { WriteOff } from '#custody/heaps/heaps.commands.ts';
import { TakeInLoad } from '#custody/intake/intake.commands.ts';
import { RegisterPlace } from '#custody/movements/place.commands.ts';
import { ConfirmRunCorrection, CorrectRun, RecordRun } from '#custody/runs/recording/run.commands.ts';
import { CancelSale, ConfirmSaleCorrection, CorrectSale, Sell } from '#custody/trade/trade.commands.ts';
import { after, derivedId, Rejection, type Instant } from '#kernel';
import { COMMUNITY, idOf, InMemoryTown, MIDSUMMER } from '../in-memory-town.ts';

export const DAYS = 7;
export const FIRST_MORNING = after(MIDSUMMER, { hours: -DAYS * 24 - 6 });

const KINDS = ['load', 'load', 'sale', 'write-off', 'theft', 'sorting', 'count', 'count'] as const;

export interface Slip {
  readonly kind: (typeof KINDS)[number];
  readonly day: number;
  readonly at: Instant;
  readonly kilograms: number;
  /** What is typed first, by mistake. A sale is then lowered, or cancelled and typed again. */
  readonly mistyped?: number | undefined;
  /** When it is typed, and how much later a mistake is mended. */
  readonly turn: number;
  readonly delay: number;
}

export const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' as const });

const draft = fc.record({
  kind: fc.constantFrom(...KINDS),
  day: fc.integer({ min: 0, max: DAYS - 1 }),
  // Often all of the heap, or none of it: an empty heap and a count that agrees are where books go wrong.
  share: fc.oneof(fc.integer({ min: 1, max: 100 }), fc.constantFrom(0, 100)),
  size: fc.oneof(fc.integer({ min: 1, max: 120 }), fc.integer({ min: 400, max: 900 })),
  error: fc.option(fc.integer({ min: -100, max: 700 }), { nil: undefined, freq: 2 }),
  turn: fc.noBias(fc.nat(1000)),
  delay: fc.noBias(fc.integer({ min: 1, max: 500 })),
});

type Draft = typeof draft extends fc.Arbitrary<infer T> ? T : never;

function amountOf({ kind, share, size }: Draft, stock: number): number {
  if (kind === 'load') return size;
  if (kind !== 'count') return Math.ceil((stock * share) / 100);
  if (share === 0 || share === 100) return (stock * share) / 100;
  return Math.max(0, share % 2 === 0 ? stock + size : stock - size);
}

const stockAfter = ({ kind, kilograms }: Pick<Slip, 'kind' | 'kilograms'>, stock: number): number =>
  kind === 'count' ? kilograms : stock + (kind === 'load' ? kilograms : -kilograms);

/** The slips are in true order, and begin with a load. */
export const notebooks = fc.array(draft, { minLength: 4, maxLength: 14, size: 'max' }).map((drafts) => {
  let stock = 0;
  const sorted = drafts.toSorted((a, b) => a.day - b.day);
  return sorted.flatMap((one, index): Slip[] => {
    const { day, error, turn, delay } = one;
    const kind = index === 0 ? 'load' : one.kind;
    const kilograms = amountOf({ ...one, kind }, stock);
    if (kilograms === 0 && kind !== 'count') return [];
    stock = stockAfter({ kind, kilograms }, stock);
    const mistyped = error && kilograms + error > 0 ? kilograms + error : undefined;
    const at = after(FIRST_MORNING, { hours: day * 24, minutes: index * 30 });
    return [{ kind, day, at, kilograms, mistyped, turn, delay }];
  });
});

const MEASURE_OF = {
  load: 'takenIn',
  sale: 'passedOn',
  'write-off': 'used',
  sorting: 'used',
  theft: 'stolen',
} as const;

export const NO_FIGURES = { inStock: 0, takenIn: 0, passedOn: 0, used: 0, stolen: 0, lost: 0, found: 0 };

/** Each day's figures, by plain arithmetic. */
export function reckon(slips: readonly Slip[]) {
  let stock = 0;
  return Array.from({ length: DAYS }, (_, day) => {
    const figures = { ...NO_FIGURES };
    for (const slip of slips.filter((one) => one.day === day)) {
      const { kind, kilograms } = slip;
      if (kind === 'count') figures[kilograms < stock ? 'lost' : 'found'] += Math.abs(kilograms - stock);
      else figures[MEASURE_OF[kind]] += kilograms;
      stock = stockAfter(slip, stock);
    }
    return { ...figures, inStock: stock };
  });
}

/** Whether the act was accepted. */
export const succeeds = (act: Promise<unknown>, refusals: string[] = []): Promise<boolean> =>
  act.then(
    () => true,
    (error: unknown) => {
      if (!(error instanceof Rejection)) throw error;
      refusals.push(error.name);
      return false;
    },
  );

/** Kaito types, and Lea is the second keeper. The heap lies at a facility, so that it can be sorted. */
export class Typist {
  heap: string | undefined;

  private constructor(
    readonly town: InMemoryTown,
    private readonly place: string,
  ) {}

  static async begin(): Promise<Typist> {
    const town = await InMemoryTown.found();
    await town.member('lea', 'keeper');
    for (const person of ['kaito', 'lea'].map(idOf))
      await town.tell(officeStream('keeper'), { type: 'OfficeEntered', data: { role: 'keeper', person } });
    const works = await town.party('works', 'facility');
    await town.appoint('kaito', 'works');
    await town.party('dealer', 'external', ['requests']);
    return new Typist(town, await town.makes('kaito', RegisterPlace, { name: 'Shed', party: works }));
  }

  /** Returns how to change its amount afterwards. */
  async types(
    { kind, at: occurredAt }: Pick<Slip, 'kind' | 'at'>,
    kilograms: number,
  ): Promise<(right: number) => Promise<void>> {
    const { town, place, heap: lot = idOf('no heap yet') } = this;
    const quantity = kg(kilograms);
    switch (kind) {
      case 'load': {
        const load = { material: 'biosilk', owner: COMMUNITY, custodian: idOf('works'), place, confirmed: true };
        const id = await town.makes('kaito', TakeInLoad, {
          ...load,
          quantity,
          occurredAt,
          ...(this.heap && { into: lot }),
        });
        this.heap ??= id;
        return (right) => this.corrects({ lot: id, quantity: kg(right) });
      }
      case 'sale': {
        const sale = await town.makes('kaito', Sell, { to: idOf('dealer'), lines: [{ lot, quantity }], occurredAt });
        const part = (town.events('OfferAccepted').at(-1)!.data as { lot: string }).lot;
        const lowers = (right: number) => ({ sale, lines: [{ lot: part, sent: kg(right) }] });
        return (right) =>
          right === 0
            ? this.amendsSale(sale, town.does('kaito', CancelSale, { sale, reason: 'It never happened.' }))
            : this.amendsSale(sale, town.does('kaito', CorrectSale, lowers(right)));
      }
      case 'sorting': {
        const batch = { inputs: [{ lot, quantity }], outputs: [{ material: 'pet-flakes', quantity }] };
        const run = await town.makes('kaito', RecordRun, { facility: idOf('works'), ...batch, occurredAt });
        const product = (town.events('LotRegistered').at(-1)!.data as { lot: string }).lot;
        let booked = kilograms;
        // In two steps, because a second correction must find the run's own entries too.
        return async (right) => {
          for (const amount of booked === kilograms ? [Math.ceil((booked + right) / 2), right] : [right]) {
            if (amount !== booked)
              await this.correctsRun(
                run,
                [lot, product].map((one) => ({ lot: one, quantity: kg(amount) })),
              );
            booked = amount;
          }
        };
      }
      case 'count':
        await this.counts(kilograms, occurredAt);
        return async (right) => void (await this.counts(right, occurredAt));
      default: {
        const cause = kind === 'theft' ? 'taken' : 'used';
        await town.does('kaito', WriteOff, { lot, cause, quantity, reason: 'As noted.', occurredAt });
        const isOwn = (data: object) => 'cause' in data && data.cause === cause;
        const { position: entry, data } = town.events('QuantityBooked').findLast((one) => isOwn(one.data as object))!;
        return (right) => this.corrects({ lot: (data as { lot: string }).lot, entry, quantity: kg(right) });
      }
    }
  }

  counts(kilograms: number, occurredAt: string, by = 'kaito'): Promise<string> {
    const lots = [{ lot: this.heap ?? idOf('no heap yet'), quantity: kg(kilograms) }];
    return this.town.makes(by, CountPlace, { place: this.place, lots, occurredAt });
  }

  lines = () => [...this.town.tables(stockCountsView).line.scan()];

  /** Lea confirms each count that waits and fits. Returns whether there was one. */
  async checksCounts(): Promise<boolean> {
    let hasConfirmed = false;
    for (const { count, lot } of this.lines().filter(({ outcome }) => outcome === 'waiting'))
      if (await succeeds(this.town.does('lea', ConfirmCountedLot, { count, lot }))) hasConfirmed = true;
    return hasConfirmed;
  }

  private async corrects(correction: CorrectEntry): Promise<void> {
    const { commandId, events } = await this.town.does('kaito', CorrectEntry, correction);
    if (events.some(({ type }) => type === 'CorrectionProposed'))
      await this.town.does('lea', ConfirmCorrection, { correction: derivedId(commandId) });
  }

  private async correctsRun(run: string, lots: CorrectRun['lots']): Promise<void> {
    const { commandId, events } = await this.town.does('kaito', CorrectRun, { run, lots, reason: 'Mistyped.' });
    if (events.some(({ type }) => type === 'RunCorrectionProposed'))
      await this.town.does('lea', ConfirmRunCorrection, { run, correction: derivedId(commandId) });
  }

  private async amendsSale(sale: string, proposing: Promise<{ readonly commandId: string }>): Promise<void> {
    const correction = derivedId((await proposing).commandId);
    await this.town.does('lea', ConfirmSaleCorrection, { sale, correction });
  }
}
