// Replays the log for a preview, so that each movement is checked against the state at the time it happened.
import {
  protocolBindingsAt,
  charter,
  charterEvents,
  findProtocolConflicts,
  isExternal,
  isKnownParty,
  membership,
  membershipEvents,
  memberStream,
  party,
  partyEvents,
  partyStream,
  quotasIn,
  type Acquired,
  type Binding,
  type Charter,
  type CharterEvent,
  type Conflict,
  type Membership,
  type MembershipEvent,
  type HeldMaterial,
  type Party,
  type PartyEvent,
  type Taking,
} from '#community';
import type { AttemptEvent } from '../enforcement/attempt.events.ts';
import { instantOf, massOf, negated, type Event, type Fold, type Instant, type Quantity, type Recorded } from '#kernel';
import { correctedAmount } from '../limits/account.events.ts';
import { collectQuotaTakings } from '../limits/account.ts';
import type { TransferCheck } from '../enforcement/check-transfer.ts';
import { classifyHolder, isTakenFromCommunity } from '../lot-state/holder.ts';
import type { LotEvent } from '../lot-state/lot.events.ts';
import type { OfferEnds } from '../lot-state/lot.ts';
import type { RequestEvent } from '../lot-state/request.events.ts';
import { quantitiesAfter, QUANTITY_EVENTS, withShortfall, type QuantityEvent } from '../lot-state/quantities.ts';
import type { Previewed } from './preview.ts';
import { stepOf } from '../limits/step.ts';

/** Keeps one folded state per stream, updated in a single pass over the log. */
class StreamStates<E extends Event, S> {
  private readonly states = new Map<string, S>();
  private readonly fold: Fold<E, S>;

  constructor(fold: Fold<E, S>) {
    this.fold = fold;
  }

  apply(event: Recorded<E>): void {
    this.states.set(event.stream, this.fold.evolve(this.stateOf(event.stream), event));
  }

  stateOf(stream: string): S {
    return this.states.get(stream) ?? this.fold.initial;
  }
}

type PreviewedEvent =
  | Extract<LotEvent, { type: 'LotRegistered' | 'CustodyOffered' | 'OfferAccepted' }>
  | Extract<RequestEvent, { type: 'MaterialRequested' }>;
type SiphonAttemptEvent = Extract<AttemptEvent, { type: 'SiphonAttempted' }>;
export type ReplayedEvent =
  | CharterEvent
  | MembershipEvent
  | PartyEvent
  | LotEvent
  | Extract<RequestEvent, { type: 'MaterialRequested' }>
  | SiphonAttemptEvent
  | QuantityEvent;

const eventTypesOf = <T extends string>(described: Readonly<Record<T, unknown>>): readonly T[] =>
  Object.keys(described) as T[];
const CHARTER_EVENT_TYPES = eventTypesOf(charterEvents);
const MEMBERSHIP_EVENT_TYPES = eventTypesOf(membershipEvents);
const PARTY_EVENT_TYPES = eventTypesOf(partyEvents);
const LOT_EVENT_TYPES = [
  'LotRegistered',
  'CustodyOffered',
  'TransferConfirmed',
  'OfferAccepted',
  'TransferCancelled',
  'OfferDeclined',
  'OfferWithdrawn',
  'OfferLapsed',
  'CustodyEntrusted',
  'CustodyReturned',
] as const;
export const REPLAYED_EVENT_TYPES: readonly ReplayedEvent['type'][] = [
  ...CHARTER_EVENT_TYPES,
  ...MEMBERSHIP_EVENT_TYPES,
  ...PARTY_EVENT_TYPES,
  ...LOT_EVENT_TYPES,
  ...QUANTITY_EVENTS,
  'MaterialRequested',
  'SiphonAttempted',
];

export const isEventOfType = <E extends Event>(types: readonly E['type'][], event: Recorded): event is Recorded<E> =>
  types.includes(event.type);

type ReplayedTaking = Taking & { readonly lot: string | undefined };

/** The state that clauses depend on, at the current position of the replay. */
export class ReplayState {
  private charter: Charter = charter.initial;

  /** The community's own party id. */
  get community(): string {
    return this.charter.status === 'absent' ? '' : this.charter.community;
  }

  private readonly members = new StreamStates<MembershipEvent, Membership>(membership);
  private readonly parties = new StreamStates<PartyEvent, Party>(party);
  /** The people who have confirmed each open offer, keyed by transfer id. */
  private readonly confirmed = new Map<string, string[]>();
  private readonly quantities = new Map<string, Quantity>();
  private readonly madeOf = new Map<string, readonly string[] | undefined>();
  /** Each lot's holder and the time they took it over, keyed by lot id. */
  readonly stays = new Map<string, HeldMaterial>();
  /** The amounts that each party would have taken under the proposed quotas and rations, keyed by party id. */
  private readonly taken = new Map<string, ReplayedTaking[]>();
  /** For each part that a member split off, the lot that they took. */
  private readonly takenAs = new Map<string, string>();
  /** What did not arrive, keyed by transfer id. */
  private readonly shortfalls = new Map<string, Quantity>();
  /** The times of each party's siphon attempts, keyed by party id. */
  private readonly attempts = new Map<string, Instant[]>();

  /** Applies an event. If it is a movement, returns the transfers to check against the clauses. */
  apply(event: Recorded<ReplayedEvent>):
    | {
        readonly act: Exclude<Previewed, 'stay'>;
        readonly moves: Recorded<PreviewedEvent>;
        readonly asked: readonly TransferCheck[];
      }
    | undefined {
    if (isEventOfType<CharterEvent>(CHARTER_EVENT_TYPES, event)) this.charter = charter.evolve(this.charter, event);
    else if (isEventOfType<MembershipEvent>(MEMBERSHIP_EVENT_TYPES, event)) this.members.apply(event);
    else if (isEventOfType<PartyEvent>(PARTY_EVENT_TYPES, event)) this.parties.apply(event);
    else if (isEventOfType<QuantityEvent>(QUANTITY_EVENTS, event)) this.applyQuantityChange(event);
    else if (event.type === 'SiphonAttempted') {
      const { party: by } = event.data;
      const attempts = this.attempts.get(by);
      if (attempts) attempts.push(instantOf(event.time));
      else this.attempts.set(by, [instantOf(event.time)]);
    } else return this.applyMovement(event);
    return undefined;
  }

  /**
   * The proposed protocol, and the others in force. A mandate can depend on one of those, and a council's protocol
   * yields to what the members' allow.
   */
  bindingsWithProposal(proposed: Binding, at: Instant): readonly Binding[] {
    return [proposed, ...protocolBindingsAt(this.charter, at).filter(({ protocol }) => protocol !== proposed.protocol)];
  }

  findConflictsWith(proposed: Binding, at: Instant): Conflict[] {
    return findProtocolConflicts(
      proposed,
      protocolBindingsAt(this.charter, at),
      (id) => isExternal(this.parties.stateOf(partyStream(id))),
      at,
    );
  }

  /**
   * Adds the party's earlier siphon attempts to a check, and the amounts it would have taken under the proposed quotas.
   */
  withPartyHistory(check: TransferCheck, bindings: readonly Binding[]): TransferCheck {
    const clauses = bindings.flatMap((one) => one.clauses);
    const affiliatesOf = (id: string): readonly string[] => {
      const known = this.parties.stateOf(partyStream(id));
      return isKnownParty(known) ? known.affiliates : [];
    };
    return {
      ...check,
      attempts: this.attempts.get(check.holder.id) ?? [],
      takings: collectQuotaTakings(
        quotasIn(clauses, check.material),
        check.holder.id,
        affiliatesOf,
        (id) => this.taken.get(id) ?? [],
      ),
    };
  }

  /** Counts a transfer against the party's proposed quota or ration. */
  recordTaking(
    { holder: { id }, material, quantity: stated, rationed, shortfall, countsAt, step }: TransferCheck,
    at: Instant,
    lot?: string,
  ): void {
    const quantity = stated && (rationed ? withShortfall(stated, shortfall) : massOf(stated));
    if (quantity) this.taken.set(id, [...(this.taken.get(id) ?? []), { lot, material, quantity, at, countsAt, step }]);
  }

  /** If a member gives back a lot that they took, it no longer counts against the proposed ration. */
  private freeIfGivenBack({ lot, owner, to, passes }: OfferEnds & { readonly lot: string }): void {
    if (!this.rationedBefore({ to: owner, owner: to, passes })) return;
    const takings = this.taken.get(owner) ?? [];
    const returned = this.quantities.get(lot);
    const index = takings.findLastIndex((one) => one.lot === lot || one.lot === this.takenAs.get(lot));
    const taking = takings[index];
    if (taking && returned)
      takings[index] = { ...taking, quantity: correctedAmount(taking.quantity, negated(returned)) };
  }

  private stepOf({ from, owner, to, passes }: Pick<OfferEnds, 'from' | 'to' | 'owner' | 'passes'>) {
    return stepOf({ custodian: this.holderById(from), owner: this.holderById(owner) }, to, passes);
  }

  /** What the recipient has taken so far, if a member is taking the community's material to keep. */
  private rationedBefore({ to, owner, passes }: Pick<OfferEnds, 'to' | 'owner' | 'passes'>) {
    const isRationed = this.holderById(to).kind === 'member' && isTakenFromCommunity(this.holderById(owner), passes);
    return isRationed ? (this.taken.get(to) ?? []) : undefined;
  }

  private applyQuantityChange(event: Recorded<QuantityEvent>): void {
    const { material, custodian: party } = event.data;
    if (event.type === 'LotSplit' && this.taken.has(event.data.owner))
      this.takenAs.set(event.data.part, this.takenAs.get(event.data.lot) ?? event.data.lot);
    if (event.type === 'QuantityBooked' && event.data.partOf?.kind === 'transfer' && event.data.cause === 'lost')
      this.shortfalls.set(event.data.partOf.id, negated(event.data.change));
    if (event.type !== 'QuantityBooked')
      this.madeOf.set(event.type === 'LotSplit' ? event.data.part : event.data.into, event.data.madeOf);
    for (const [lot, quantity] of quantitiesAfter(event)) {
      const since =
        event.type === 'QuantityBooked' ? (this.stays.get(lot)?.since ?? instantOf(event.time)) : event.data.heldFrom;
      this.quantities.set(lot, quantity);
      if (quantity.amount === '0') this.stays.delete(lot);
      else this.stays.set(lot, { material, party, since });
    }
  }

  private applyAcceptance(event: Recorded<Extract<LotEvent, { type: 'OfferAccepted' }>>) {
    const { lot, material, from, to, passes, transfer, entered } = event.data;
    if (from !== to) this.stays.set(lot, { material, party: to, since: instantOf(event.time) });
    this.freeIfGivenBack(event.data);
    const taker = entered?.by ?? event.actor;
    const seconds = (this.confirmed.get(transfer) ?? []).flatMap((by) => (by === taker ? [] : [this.membershipOf(by)]));
    this.confirmed.delete(transfer);
    const asked = {
      act: 'acceptance' as const,
      ...this.materialAndQuantityOf(event.data),
      gets: passes,
      step: this.stepOf(event.data),
      holder: this.holderById(to),
      ...(entered?.for.includes(to) ? { countsAt: event.data.occurredAt } : { taker: this.membershipOf(taker) }),
      shortfall: this.shortfalls.get(transfer),
      seconds,
      rationed: this.rationedBefore(event.data),
    };
    return { act: 'acceptance' as const, moves: event, asked: [asked] };
  }

  private applyMovement(event: Recorded<LotEvent | PreviewedEvent>) {
    switch (event.type) {
      case 'LotRegistered': {
        const { lot, owner, custodian, material, quantity, madeOf } = event.data;
        if (madeOf) this.madeOf.set(lot, madeOf);
        this.quantities.set(lot, quantity);
        this.stays.set(lot, { material, party: custodian, since: instantOf(event.time) });
        const intakeCheck = (id: string, gets: Acquired): TransferCheck => ({
          act: 'intake',
          material,
          madeOf,
          gets,
          holder: this.holderById(id),
          taker: this.membershipOf(event.actor),
        });
        const asked =
          owner === custodian
            ? [intakeCheck(owner, 'ownership-and-custody')]
            : [intakeCheck(custodian, 'custody'), intakeCheck(owner, 'ownership')];
        return { act: 'intake' as const, moves: event, asked };
      }
      case 'MaterialRequested': {
        const { party: id } = event.data;
        const goods = this.materialAndQuantityOf(event.data);
        const asked = { act: 'request', ...goods, gets: 'custody', holder: this.holderById(id) } as const;
        return { act: asked.act, moves: event, asked: [asked] };
      }
      case 'CustodyOffered': {
        const { to, passes, entered, occurredAt } = event.data;
        const goods = this.materialAndQuantityOf(event.data);
        const asked = {
          act: 'offer',
          countsAt: entered?.for.includes(to) ? occurredAt : undefined,
          ...goods,
          gets: passes,
          step: this.stepOf(event.data),
          holder: this.holderById(to),
          rationed: this.rationedBefore(event.data),
        } as const;
        return { act: asked.act, moves: event, asked: [asked] };
      }
      case 'OfferAccepted':
        return this.applyAcceptance(event);
      case 'TransferConfirmed': {
        const { transfer, by } = event.data;
        this.confirmed.set(transfer, [...(this.confirmed.get(transfer) ?? []), by]);
        return undefined;
      }
      case 'CustodyEntrusted':
      case 'CustodyReturned': {
        const { lot, material, person, community } = event.data;
        this.stays.set(lot, {
          material,
          party: event.type === 'CustodyReturned' ? person : community,
          since: instantOf(event.time),
        });
        return undefined;
      }
      case 'TransferCancelled': {
        const { lot, material, from: party, heldFrom: since } = event.data;
        if (this.stays.has(lot)) this.stays.set(lot, { material, party, since });
        return undefined;
      }
      case 'StayJudged':
        return undefined;
      default:
        if ('transfer' in event.data) this.confirmed.delete(event.data.transfer);
        return undefined;
    }
  }

  private materialAndQuantityOf(of: {
    readonly lot?: string;
    readonly material: string;
    readonly quantity?: Quantity;
  }): Pick<TransferCheck, 'material' | 'madeOf' | 'quantity'> {
    const { lot, material } = of;
    const quantity = lot === undefined ? of.quantity : this.quantities.get(lot);
    const madeOf = lot === undefined ? undefined : this.madeOf.get(lot);
    return quantity ? { material, madeOf, quantity } : { material, madeOf };
  }

  private membershipOf(person: string): Membership {
    return this.members.stateOf(memberStream(person));
  }

  private holderById(id: string) {
    return classifyHolder(id, this.charter, {
      party: this.parties.stateOf(partyStream(id)),
      membership: this.membershipOf(id),
    });
  }
}
