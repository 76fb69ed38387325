// What happens to a lot: events, and the fold that knows who owns it, who holds it and what is offered.
import type { Denial, PartyId } from '../../community/index.ts';
import { describeEvents, instantOf, type Audience, type Event, type Fold, type Instant, type Quantity, type Recorded } from '../../kernel/index.ts';

export type LotId = string;
export type TransferId = string;
export type RequestId = string;

export const lotStream = (lot: LotId): string => `lot-${lot}`;

/** Chain-of-custody models of ISO 22095; book-and-claim is not among them: claims never travel without the material. */
export const CUSTODY_MODELS = ['identity-preserved', 'segregated', 'controlled-blending', 'mass-balance'] as const;
export type CustodyModel = (typeof CUSTODY_MODELS)[number];

/** How a quantity was found. */
export const METHODS = ['weighed', 'counted', 'estimated'] as const;
export type Method = (typeof METHODS)[number];

/** What a transfer passes: custody (responsibility) alone, or the right of ownership with it. */
export const PASSES = ['custody', 'ownership-and-custody'] as const;
export type Passes = (typeof PASSES)[number];

/** As rows show it, where a lot should have left. */
export const OVERDUE = {
  type: 'array',
  items: { type: 'object', properties: { protocol: { type: 'string' }, clause: { type: 'string' }, words: { type: 'string' } } satisfies Record<keyof Denial, object>, required: ['protocol', 'clause', 'words'] },
  description: 'Clauses by which it should have left.',
};

/** A transfer's ends, in every event of it, so that each tells by itself whom it concerns. */
interface TransferEnds {
  readonly lot: LotId;
  readonly material: string;
  readonly transfer: TransferId;
  readonly from: PartyId;
  /** Who owns the lot while it is offered. */
  readonly owner: PartyId;
  readonly to: PartyId;
  readonly passes: Passes;
  readonly request?: RequestId;
  /** Code of what it is given for. */
  readonly purpose?: string;
}

/** `person`: who held the lot before, or has it back; `community`: who has it in trust. */
interface OfTrust {
  readonly lot: LotId;
  readonly material: string;
  readonly owner: PartyId;
  readonly person: PartyId;
  readonly community: PartyId;
  /** It should have left who had it. */
  readonly overdue?: true;
}

export type ClauseInForce = Pick<Denial, 'protocol' | 'clause'>;

export type LotEvent =
  | Event<
      'LotRegistered',
      {
        readonly lot: LotId;
        readonly material: string;
        readonly quantity: Quantity;
        readonly method: Method;
        readonly instrument?: string;
        readonly ticket?: string;
        readonly owner: PartyId;
        readonly custodian: PartyId;
        readonly location: string;
        readonly provenance: string;
        readonly model: CustodyModel;
        readonly leaveBy?: Instant;
        readonly reports?: readonly ClauseInForce[];
        /** Clauses that share it out, and the charter revision since which they have said so. */
        readonly sharedOut?: readonly (ClauseInForce & { readonly since: number })[];
      }
    >
  | Event<'CustodyOffered', TransferEnds & { readonly expiresAt?: Instant }>
  /** `by`: a second person, who neither offered it nor takes it over. */
  | Event<'TransferConfirmed', TransferEnds & { readonly by: string }>
  /**
   * `location`: where the lot is from now on; absent: where it was. `reserved`: on whose accounts it was, since they may have so much and no more. `overdue`: who had the lot had it for
   * too long. `leaveBy`: when that is so of the recipient, by the clauses in force. `reports`: those that ask the recipient for a
   * report from now on.
   */
  | Event<'OfferAccepted', TransferEnds & { readonly location?: string; readonly reserved?: readonly string[]; readonly overdue?: true; readonly leaveBy?: Instant; readonly reports?: readonly ClauseInForce[] }>
  /** `clauses`: those by which the lot is overdue with its custodian. Without any it may stay, until `leaveBy` if something forbids it then. `overdue`: it was before, by clauses that were in force then. */
  | Event<
      'StayJudged',
      {
        readonly lot: LotId;
        readonly material: string;
        readonly custodian: PartyId;
        readonly owner: PartyId;
        readonly since: Instant;
        readonly clauses: readonly Denial[];
        readonly overdue?: true;
        readonly leaveBy?: Instant;
      }
    >
  | Event<'OfferDeclined', TransferEnds>
  | Event<'OfferWithdrawn', TransferEnds>
  /** By its deadline, or because a protocol came into force that it stands against. */
  | Event<'OfferLapsed', TransferEnds & { readonly because?: Because }>
  /** Its holder has left or is suspended: the community has it in trust. */
  | Event<'CustodyEntrusted', OfTrust & { readonly because: 'ended' | 'suspended' }>
  | Event<'CustodyReturned', OfTrust>
  /** The lot was brought in line with the person's standing, or was already. */
  | Event<'TrustSettled', { readonly lot: LotId; readonly material: string; readonly owner: PartyId; readonly custodian: PartyId; readonly person: PartyId }>
  | Event<'OwnershipGivenUp', { readonly lot: LotId; readonly material: string; readonly custodian: PartyId; readonly person: PartyId; readonly community: PartyId }>;

const among = (...parties: readonly PartyId[]): readonly Audience[] => ['community', ...[...new Set(parties)].map((party) => ({ party }))];
const concerned = ({ from, owner, to }: TransferEnds): readonly Audience[] => among(from, owner, to);

export const lotEvents = describeEvents<LotEvent>({
  LotRegistered: { wire: 'custody.lot-registered.v1', visibility: ({ owner, custodian }) => among(owner, custodian) },
  CustodyOffered: { wire: 'custody.custody-offered.v1', visibility: concerned },
  TransferConfirmed: { wire: 'custody.transfer-confirmed.v1', visibility: concerned },
  OfferAccepted: { wire: 'custody.offer-accepted.v1', visibility: concerned },
  OfferDeclined: { wire: 'custody.offer-declined.v1', visibility: concerned },
  OfferWithdrawn: { wire: 'custody.offer-withdrawn.v1', visibility: concerned },
  OfferLapsed: { wire: 'custody.offer-lapsed.v1', visibility: concerned },
  CustodyEntrusted: { wire: 'custody.custody-entrusted.v1', visibility: ({ owner, person }) => [...among(owner), { person }] },
  CustodyReturned: { wire: 'custody.custody-returned.v1', visibility: ({ owner, person }) => [...among(owner), { person }] },
  TrustSettled: { wire: 'custody.trust-settled.v1', visibility: ({ owner, custodian, person }) => [...among(owner, custodian), { person }] },
  OwnershipGivenUp: { wire: 'custody.ownership-given-up.v1', visibility: ({ custodian, person }) => [...among(custodian), { person }] },
  StayJudged: { wire: 'custody.stay-judged.v1', visibility: ({ owner, custodian }) => among(owner, custodian) },
});

export interface OfferEnds {
  readonly transfer: TransferId;
  readonly from: PartyId;
  readonly owner: PartyId;
  readonly to: PartyId;
  readonly passes: Passes;
  readonly request?: RequestId;
  readonly purpose?: string;
}

export interface OpenOffer extends OfferEnds {
  readonly expiresAt?: Instant;
  /** The person who offered it. */
  readonly offeredBy: string;
  /** Persons who have confirmed it. */
  readonly confirmedBy: readonly string[];
}

/** A lot on the books: exactly one owner and one custodian at every position. */
export interface HeldLot {
  readonly status: 'held';
  readonly lot: LotId;
  readonly material: string;
  readonly quantity: Quantity;
  readonly owner: PartyId;
  readonly custodian: PartyId;
  /** Position from which the custodian has had it. */
  readonly heldSince: number;
  /** The time of that. */
  readonly heldFrom: Instant;
  /** Clauses by which it should have left by now. */
  readonly overdue?: readonly Denial[];
  readonly offer?: OpenOffer;
  /** The last offer that lapsed because a protocol came into force. */
  readonly forbidden?: OpenOffer;
  /** The community has it for this person until the person is back; `ended`: who may never be. */
  readonly trust?: { readonly for: PartyId; readonly ended: boolean };
  /** Requests that an acceptance has met. */
  readonly met: readonly RequestId[];
  /** When transfers were accepted that were reserved on an account. */
  readonly drawn?: Readonly<Record<TransferId, Instant>>;
}

export type Lot = { readonly status: 'absent' } | HeldLot;

export const lotFold: Fold<LotEvent, Lot> = {
  name: 'lot',
  initial: { status: 'absent' },
  evolve: evolveLot,
};

export function evolveLot(lot: Lot, event: Recorded<LotEvent>): Lot {
  if (event.type === 'LotRegistered') {
    const { lot: id, material, quantity, owner, custodian } = event.data;
    return { status: 'held', lot: id, material, quantity, owner, custodian, heldSince: event.position, heldFrom: instantOf(event.time), met: [] };
  }
  if (lot.status === 'absent') return lot;
  switch (event.type) {
    case 'CustodyOffered': {
      const { transfer, from, owner, to, passes, request, purpose, expiresAt } = event.data;
      const terms = { ...(request === undefined ? {} : { request }), ...(purpose === undefined ? {} : { purpose }), ...(expiresAt === undefined ? {} : { expiresAt }) };
      return { ...lot, offer: { transfer, from, owner, to, passes, ...terms, offeredBy: event.actor, confirmedBy: [] } };
    }
    case 'TransferConfirmed': {
      const { offer } = lot;
      return offer ? { ...lot, offer: { ...offer, confirmedBy: [...offer.confirmedBy, event.data.by] } } : lot;
    }
    case 'OfferAccepted': {
      const { to, passes, request, transfer, reserved } = event.data;
      const { offer: _settled, trust: _over, overdue: _handedOver, ...held } = lot;
      return {
        ...held,
        ...(reserved ? { drawn: { ...held.drawn, [transfer]: instantOf(event.time) } } : {}),
        custodian: to,
        heldSince: event.position,
        heldFrom: instantOf(event.time),
        owner: passes === 'ownership-and-custody' ? to : held.owner,
        met: request === undefined ? held.met : [...held.met, request],
      };
    }
    case 'OfferDeclined':
    case 'OfferWithdrawn': {
      const { offer: _settled, ...held } = lot;
      return held;
    }
    case 'OfferLapsed': {
      const { offer, ...held } = lot;
      return event.data.because && offer ? { ...held, forbidden: offer } : held;
    }
    case 'CustodyEntrusted': {
      const { overdue: _, ...held } = lot;
      return { ...held, custodian: event.data.community, heldSince: event.position, heldFrom: instantOf(event.time), trust: { for: event.data.person, ended: event.data.because === 'ended' } };
    }
    case 'CustodyReturned': {
      const { trust: _, overdue: _handedOver, ...held } = lot;
      return { ...held, custodian: event.data.person, heldSince: event.position, heldFrom: instantOf(event.time) };
    }
    case 'OwnershipGivenUp': {
      const { trust, ...held } = lot;
      const { person, community } = event.data;
      return { ...held, owner: community, ...(trust === undefined || trust.for === person ? {} : { trust }) };
    }
    case 'StayJudged': {
      const { overdue: _, ...held } = lot;
      return event.data.clauses.length > 0 ? { ...held, overdue: event.data.clauses } : held;
    }
    default:
      return lot;
  }
}

/** The clauses that something came to stand against. */
export interface Because {
  readonly protocol: string;
  /** Of the charter with that text in it. */
  readonly charterRevision: number;
  /** Ids of the clauses. */
  readonly clauses: readonly string[];
}
