// How a lot comes onto the books and passes from hand to hand.
import type { Denial, PartyId } from '#community';
import { describeEvents, type Audience, type Event, type Instant, type Quantity } from '#kernel';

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

/** By dimension, where nobody says how. */
export const USUAL_METHOD = { mass: 'weighed', count: 'counted', volume: 'estimated' } as const;

/** What a transfer passes: custody (responsibility) alone, or the right of ownership with it. */
export const PASSES = ['custody', 'ownership-and-custody'] as const;
export type Passes = (typeof PASSES)[number];

/** As rows show it, where a lot should have left. */
export const OVERDUE = {
  type: 'array',
  items: {
    type: 'object',
    properties: {
      protocol: { type: 'string' },
      clause: { type: 'string' },
      words: { type: 'string' },
    } satisfies Record<keyof Denial, object>,
    required: ['protocol', 'clause', 'words'],
  },
  description: 'The clauses whose time limit the lot has exceeded.',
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

/** The clauses that something came to stand against. */
export interface Because {
  readonly protocol: string;
  /** Of the charter with that text in it. */
  readonly charterRevision: number;
  /** Ids of the clauses. */
  readonly clauses: readonly string[];
}

/** What the receiver found, in the unit of the offer. The events just before the acceptance have booked it. */
export interface Arrival {
  /** Includes the refused part. */
  readonly arrived: Quantity;
  readonly refused?: Quantity;
  /** The lot that the refused part has become. It stays with the giver. */
  readonly refusedLot?: LotId;
  readonly reason?: string;
  readonly evidence?: readonly string[];
  /** Between what was offered and what arrived. An open one waits for the giver's answer. */
  readonly difference?: 'tolerated' | 'open';
}

/** A keeper entered the handover for outside parties that nobody represents. They did not confirm it. */
export interface Entered {
  /** The keeper. */
  readonly by: string;
  readonly for: readonly PartyId[];
  /** Where the lot is to go, while the entry waits for a second person. */
  readonly place?: string;
}

interface Accepted extends TransferEnds {
  readonly entered?: Entered;
  /** Where the lot is from now on; absent if it stays where it was. */
  readonly location?: string;
  readonly place?: string;
  readonly occurredAt?: Instant;
  readonly arrival?: Arrival;
  /** Accounts on which it counts against a quota or a share. */
  readonly reserved?: readonly string[];
  /** The giver had the lot for too long. */
  readonly overdue?: true;
  /** When the recipient will have had it for too long, by the clauses in force. */
  readonly leaveBy?: Instant;
  /** Clauses that ask the recipient for a report from now on. */
  readonly reports?: readonly ClauseInForce[];
}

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
        readonly place?: string;
        /** When it came, if that was before it was written down. */
        readonly occurredAt?: Instant;
        /** Absent: it was taken in. */
        readonly cause?: 'made' | 'found';
        /** Materials that went into it, whose restrictions it carries. */
        readonly madeOf?: readonly string[];
        readonly provenance: string;
        readonly model: CustodyModel;
        readonly leaveBy?: Instant;
        readonly reports?: readonly ClauseInForce[];
        /** Clauses that share it out, and the charter revision since which they have said so. */
        readonly sharedOut?: readonly (ClauseInForce & { readonly since: number })[];
      }
    >
  /** `towards`: a request that this load serves, but that stays open whatever becomes of it. */
  | Event<
      'CustodyOffered',
      TransferEnds & {
        readonly entered?: Entered;
        readonly towards?: RequestId;
        readonly expiresAt?: Instant;
        readonly occurredAt?: Instant;
      }
    >
  /** `by`: a second person, who neither offered it nor takes it over. */
  | Event<'TransferConfirmed', TransferEnds & { readonly by: string }>
  | Event<'OfferAccepted', Accepted>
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
  | Event<
      'TrustSettled',
      {
        readonly lot: LotId;
        readonly material: string;
        readonly owner: PartyId;
        readonly custodian: PartyId;
        readonly person: PartyId;
      }
    >
  | Event<
      'OwnershipGivenUp',
      {
        readonly lot: LotId;
        readonly material: string;
        readonly custodian: PartyId;
        readonly person: PartyId;
        readonly community: PartyId;
      }
    >;

export const membersAnd = (...parties: readonly PartyId[]): readonly Audience[] => [
  'community',
  ...[...new Set(parties)].map((party) => ({ party })),
];
const concerned = ({ from, owner, to }: TransferEnds): readonly Audience[] => membersAnd(from, owner, to);

/** An event reaches its lot from whichever stream it is appended to. */
export const touches = ({ lot }: { readonly lot: LotId }): readonly string[] => [lotStream(lot)];

export const lotEvents = describeEvents<LotEvent>({
  LotRegistered: {
    wire: 'custody.lot-registered.v1',
    touches,
    visibility: ({ owner, custodian }) => membersAnd(owner, custodian),
  },
  CustodyOffered: { wire: 'custody.custody-offered.v1', touches, visibility: concerned },
  TransferConfirmed: { wire: 'custody.transfer-confirmed.v1', touches, visibility: concerned },
  OfferAccepted: { wire: 'custody.offer-accepted.v1', touches, visibility: concerned },
  OfferDeclined: { wire: 'custody.offer-declined.v1', touches, visibility: concerned },
  OfferWithdrawn: { wire: 'custody.offer-withdrawn.v1', touches, visibility: concerned },
  OfferLapsed: { wire: 'custody.offer-lapsed.v1', touches, visibility: concerned },
  CustodyEntrusted: {
    wire: 'custody.custody-entrusted.v1',
    touches,
    visibility: ({ owner, person }) => [...membersAnd(owner), { person }],
  },
  CustodyReturned: {
    wire: 'custody.custody-returned.v1',
    touches,
    visibility: ({ owner, person }) => [...membersAnd(owner), { person }],
  },
  TrustSettled: {
    wire: 'custody.trust-settled.v1',
    touches,
    visibility: ({ owner, custodian, person }) => [...membersAnd(owner, custodian), { person }],
  },
  OwnershipGivenUp: {
    wire: 'custody.ownership-given-up.v1',
    touches,
    visibility: ({ custodian, person }) => [...membersAnd(custodian), { person }],
  },
  StayJudged: {
    wire: 'custody.stay-judged.v1',
    touches,
    visibility: ({ owner, custodian }) => membersAnd(owner, custodian),
  },
});
