// Tracks how much of their allocation each recipient would have used, had the proposed clauses come into force at the
// start of the previewed period.
import { clauseKey, coversMaterial, type Allocation, type AllocationUsage, type Binding } from '#community';
import { add, instantOf, massOf, msOf, type Instant, type Quantity, type Recorded } from '#kernel';
import type { AccountTaking } from '../limits/account.events.ts';
import type { LotEvent, LotId } from '../lot-state/lot.events.ts';
import { computeShareUsage, dayOf } from '../limits/yield.ts';
import { quantitiesAfter, type QuantityEvent } from '../lot-state/quantities.ts';

type RegistrationEvent = Recorded<Extract<LotEvent, { type: 'LotRegistered' }>>;
type OfferOrAcceptance = Recorded<Extract<LotEvent, { type: 'CustodyOffered' | 'OfferAccepted' }>>;

interface Owned {
  readonly material: string;
  readonly mass: Quantity | undefined;
}

export class PreviewedShares {
  private readonly protocol: string;
  private readonly from: Instant;
  private readonly shared: readonly { readonly clause: Allocation; readonly days: Record<string, Quantity> }[];
  /** The lots that the community owns. */
  private readonly own = new Map<LotId, Owned>();
  private readonly taken = new Map<string, AccountTaking[]>();
  private begun = false;

  constructor({ protocol, clauses }: Binding, from: Instant) {
    this.protocol = protocol;
    this.from = from;
    this.shared = clauses.flatMap((clause) => (clause.kind === 'allocation' ? [{ clause, days: {} }] : []));
  }

  /** When the replay reaches the previewed period, adds the community's existing stock to the amount to share out. */
  addOpeningStockOnce(time: number): void {
    if (this.begun || time < msOf(this.from)) return;
    this.begun = true;
    for (const one of this.own.values()) this.addToAmountToShare(one, this.from);
  }

  recordStockChange(event: RegistrationEvent | Recorded<QuantityEvent>, community: string): void {
    const { lot, material, owner } = event.data;
    if (owner !== community) return;
    const lots = event.type === 'LotRegistered' ? [[lot, event.data.quantity] as const] : quantitiesAfter(event);
    for (const [id, quantity] of lots) this.own.set(id, { material, mass: massOf(quantity) });
    const isCorrected = event.type === 'QuantityBooked' && ['intake', 'made'].includes(event.data.cause);
    const came = event.type === 'LotRegistered' ? event.data.quantity : isCorrected ? event.data.change : undefined;
    if (this.begun && came) this.addToAmountToShare({ material, mass: massOf(came) }, instantOf(event.time));
  }

  /**
   * Whose allocation this transfer would count against, and how much of it is used. Undefined unless the community is
   * giving away material that a proposed allocation clause covers.
   */
  shareUsedBy(
    { data: { lot, to, passes, purpose }, time }: OfferOrAcceptance,
    community: string,
  ): AllocationUsage | undefined {
    const owned = this.own.get(lot);
    if (!owned || passes !== 'ownership-and-custody' || to === community) return undefined;
    const account = purpose ?? to;
    const allotments = this.shared.flatMap(({ clause, days }) =>
      coversMaterial(clause, owned.material)
        ? [
            [
              clauseKey(this.protocol, clause.id),
              computeShareUsage(
                { protocol: this.protocol, clause, since: 1, from: this.from },
                { since: 1, days },
                this.taken.get(account) ?? [],
                instantOf(time),
              ),
            ] as const,
          ]
        : [],
    );
    return allotments.length === 0 ? undefined : { to: account, of: Object.fromEntries(allotments) };
  }

  /**
   * Records that the community gave a lot away. Pass `counts` as true if the proposed clauses allow the transfer. Only
   * then does it use up a share.
   */
  recordGivenAway({ data: { lot, to, passes, purpose, transfer }, time }: OfferOrAcceptance, counts: boolean): void {
    const owned = this.own.get(lot);
    if (!owned || passes !== 'ownership-and-custody') return;
    this.own.delete(lot);
    const { material, mass } = owned;
    if (counts && this.begun && mass)
      this.taken.set(purpose ?? to, [
        ...(this.taken.get(purpose ?? to) ?? []),
        { lot, transfer, material, quantity: mass, owned: true, at: instantOf(time) },
      ]);
  }

  private addToAmountToShare({ material, mass }: Owned, at: Instant): void {
    const day = dayOf(at);
    for (const { clause, days } of this.shared)
      if (mass && coversMaterial(clause, material)) days[day] = add(days[day] ?? { amount: '0', unit: 'KGM' }, mass);
  }
}
