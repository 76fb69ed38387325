// Lot events: registration, transfers, loans, time limits and trusts.
import type { Denial, PartyId } from '#community';
import {
  derivedId,
  describeEvents,
  type Audience,
  type Event,
  type Instant,
  type Quantity,
  type Recorded,
  type Role,
} from '#kernel';
import type { BreachCorrected, BreachRecorded, TransferCancelled, WeightStated } from './sold-lot.events.ts';

export type LotId = string;
export type TransferId = string;
export type RequestId = string;

export const lotStream = (lot: LotId): string => `lot-${lot}`;
export const saleStream = (sale: string): string => `sale-${sale}`;

/** The id that the offer's command returned. So a container, or a lot that was handed over alone, is a sale too. */
export const saleIdOf = (offered: Pick<Recorded, 'commandId'>): string => derivedId(offered.commandId);

export const accountStream = (party: PartyId): string => `account-${party}`;

/**
 * The ISO 22095 chain-of-custody models. The book-and-claim model is left out, because it trades certificates
 * separately from the material, which this service never does.
 */
export const CUSTODY_MODELS = ['identity-preserved', 'segregated', 'controlled-blending', 'mass-balance'] as const;
export type CustodyModel = (typeof CUSTODY_MODELS)[number];

/** The ways in which a quantity can be determined. */
export const METHODS = ['weighed', 'counted', 'estimated'] as const;
export type Method = (typeof METHODS)[number];

/** The default method for each dimension. */
export const USUAL_METHOD = { mass: 'weighed', count: 'counted', volume: 'estimated' } as const;

/** A transfer passes either custody alone (responsibility for the lot), or ownership as well. */
export const PASSES = ['custody', 'ownership-and-custody'] as const;
export type Passes = (typeof PASSES)[number];

/** The API schema of a lot's `overdue` column. */
export const OVERDUE_SCHEMA = {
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

/** A transfer's lot and parties. Every transfer event repeats them, so that the event alone says who may see it. */
export interface TransferEnds {
  readonly lot: LotId;
  readonly material: string;
  readonly transfer: TransferId;
  /** The party that holds the lot and gives it. */
  readonly from: PartyId;
  /** The lot's owner at the time of the offer. */
  readonly owner: PartyId;
  /** The party that receives it. */
  readonly to: PartyId;
  /** Whether the recipient gets only custody of the lot, or ownership too. */
  readonly passes: Passes;
  readonly request?: RequestId;
  /** The code of the purpose that the lot is given for. */
  readonly purpose?: string;
}

/** The fields of trust events. `person` is the member who held the lot or gets it back. `community` is the trustee. */
interface TrustFields {
  readonly lot: LotId;
  readonly material: string;
  readonly owner: PartyId;
  readonly person: PartyId;
  readonly community: PartyId;
  /** The lot was overdue with its previous holder. */
  readonly overdue?: true;
}

export type ClauseInForce = Pick<Denial, 'protocol' | 'clause'>;

/** The newly enacted clauses that made an offer or request lapse. */
export interface LapseReason {
  readonly protocol: string;
  /** The charter revision that brought the protocol into force. */
  readonly charterRevision: number;
  /** Ids of the clauses. */
  readonly clauses: readonly string[];
}

/**
 * The amounts that the receiver found on arrival, in the offer's unit. Any difference or refused part is booked by
 * separate events just before `OfferAccepted`.
 */
export interface Arrival {
  /** Includes the refused part. */
  readonly arrived: Quantity;
  /** Set if the receiver gave this amount, although it equals the offer. */
  readonly isStated?: true;
  readonly refused?: Quantity;
  /** The new lot made from the refused part. It stays with the giver. */
  readonly refusedLot?: LotId;
  readonly reason?: string;
  readonly evidence?: readonly string[];
  /** Set if the amount that arrived differs from the offer. An `open` difference waits for the giver's explanation. */
  readonly difference?: 'tolerated' | 'open';
}

/** The terms on which a lot is lent. Every later borrower can read them, so they do not name the lender's store. */
export interface Loan {
  readonly lender: PartyId;
  /** The end of the day on which it is due back. */
  readonly returnBy?: Instant;
  /** The lot that was lent, or that the lent part was taken from. */
  readonly source: LotId;
}

/**
 * Marks a handover that a keeper recorded for others, who did not confirm it: outside parties with no representative,
 * or the two sides of a loan that came back.
 */
export interface KeeperEntry {
  /** The keeper's id. */
  readonly by: string;
  readonly for: readonly PartyId[];
  /** The lot's destination, kept while the handover waits for a second person. */
  readonly place?: string;
}

/** The earlier handover that counts less from now on. */
export interface FreedRation {
  /** The member's id. */
  readonly party: PartyId;
  readonly lot: LotId;
  readonly transfer: TransferId;
  /** By how much, in kilograms, litres or pieces. */
  readonly quantity: Quantity;
  /** The limit on `quantity`, which also holds if the arrival is corrected. */
  readonly most: Quantity;
}

interface AcceptanceFields extends TransferEnds {
  /** Set if a keeper recorded the handover for somebody else. */
  readonly entered?: KeeperEntry;
  /** Set if the lot is on loan after this handover. */
  readonly loan?: Loan;
  /** The lot's new location. Left out if it does not move. */
  readonly location?: string;
  /** Id of the new location, if it is a registered place. */
  readonly place?: string;
  /** When it happened, if it was recorded later. */
  readonly occurredAt?: Instant;
  /** Set if the receiver recorded how much arrived. */
  readonly arrival?: Arrival;
  /** The accounts whose quota, ration or share this transfer counts against. */
  readonly reserved?: readonly string[];
  /** Set if a member gives back what they took under a ration. */
  readonly frees?: FreedRation;
  /** Set if the giver kept the lot past the deadline for passing it on. */
  readonly overdue?: true;
  /** The deadline by which the recipient must pass the lot on, under the clauses in force. */
  readonly leaveBy?: Instant;
  /** The clauses under which the recipient now has to report. */
  readonly reports?: readonly ClauseInForce[];
}

/** The lender, or a keeper, changed the day on which a loan is due back. The lot stays where it is. */
type LoanExtended = Event<
  'LoanExtended',
  {
    readonly lot: LotId;
    readonly material: string;
    /** Id of the party that owns the lot. */
    readonly owner: PartyId;
    /** Id of the party that lent the lot. */
    readonly lender: PartyId;
    /** Id of the party that has to give it back. */
    readonly borrower: PartyId;
    /** The end of the day on which it is now due back. It can be earlier than before, but is never in the past. */
    readonly returnBy: Instant;
    /** The end of the day on which it was due back before, if one was set. */
    readonly formerReturnBy?: Instant;
    /** Set if the borrower has yet to accept the loan. */
    readonly unaccepted?: true;
  }
>;

export type LotEvent =
  | LoanExtended
  | BreachRecorded
  | BreachCorrected
  | WeightStated
  | TransferCancelled
  | Event<
      'LotRegistered',
      {
        readonly lot: LotId;
        readonly material: string;
        /** How much material the lot starts with. */
        readonly quantity: Quantity;
        /** How the quantity was determined. */
        readonly method: Method;
        /** The instrument used to weigh or count it. */
        readonly instrument?: string;
        /** The number of the weighbridge ticket or count sheet. */
        readonly ticket?: string;
        /** Id of the party that owns the lot. */
        readonly owner: PartyId;
        /** Id of the party that holds the lot and is responsible for it. */
        readonly custodian: PartyId;
        /** Where the lot is kept, in words. */
        readonly location: string;
        /** Id of that place, if it is a registered one. */
        readonly place?: string;
        /** When the material arrived, if it was recorded later. */
        readonly occurredAt?: Instant;
        /** Left out for an ordinary intake. */
        readonly cause?: 'made' | 'found';
        /** Set with the cause `found` if the material was already here when the books began. */
        readonly isOpeningStock?: true;
        /** The materials that the lot was made from. Their restrictions apply to it too. */
        readonly madeOf?: readonly string[];
        /** Where the material came from. */
        readonly provenance: string;
        /** The ISO 22095 chain-of-custody model. */
        readonly model: CustodyModel;
        /** The deadline by which the custodian must pass the lot on, if a clause sets one. */
        readonly leaveBy?: Instant;
        /** The clauses under which the custodian now has to report. */
        readonly reports?: readonly ClauseInForce[];
        /**
         * The allocation clauses that divide this lot among recipients. `since` is the charter revision that introduced
         * the clause's current wording.
         */
        readonly sharedOut?: readonly (ClauseInForce & { readonly since: number })[];
      }
    >
  | Event<
      'CustodyOffered',
      TransferEnds & {
        /** Set if a keeper recorded the offer for somebody else. */
        readonly entered?: KeeperEntry;
        /** Set if the lot will be on loan once the offer is accepted. */
        readonly loan?: Loan;
        /** Id of a request that this load partly meets. The request stays open whatever happens to the offer. */
        readonly towards?: RequestId;
        /** Set if this is one of several lines of a sale that needs a second person: the roles that must confirm it. */
        readonly saleNeeds?: readonly Role[];
        /** When the offer lapses unless it is accepted. */
        readonly expiresAt?: Instant;
        /** When it happened, if it was recorded later. */
        readonly occurredAt?: Instant;
      }
    >
  /** `by` is the second person, who is neither the giver nor the receiver. */
  | Event<'TransferConfirmed', TransferEnds & { readonly by: string }>
  | Event<'OfferAccepted', AcceptanceFields>
  /**
   * The service checked how long the holder has had the lot. `clauses` lists the time limits that were exceeded. If
   * there are none, `leaveBy` is the next deadline, if any. `overdue` means that the lot was already overdue before
   * this check.
   */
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
  | Event<
      'OfferLapsed',
      TransferEnds & {
        /** Set if a new protocol forbids the transfer. Otherwise the offer expired. */
        readonly because?: LapseReason;
      }
    >
  /** The community takes the lot in trust, because its holder has left or is suspended. */
  | Event<'CustodyEntrusted', TrustFields & { readonly because: 'ended' | 'suspended' }>
  | Event<'CustodyReturned', TrustFields>
  /**
   * The service has finished checking whether the lot must go into or out of trust after the person's membership
   * changed. Recorded even if nothing had to change.
   */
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
const whoMaySeeTransferEvent = ({ from, owner, to }: TransferEnds): readonly Audience[] => membersAnd(from, owner, to);

/** Makes an event appear in its lot's stream, whichever stream it was appended to. */
export const touchesLotStream = ({ lot }: { readonly lot: LotId }): readonly string[] => [lotStream(lot)];

export const lotEvents = describeEvents<LotEvent>({
  LotRegistered: {
    wire: 'custody.lot-registered.v1',
    touches: touchesLotStream,
    visibility: ({ owner, custodian }) => membersAnd(owner, custodian),
    internal: ['provenance', 'ticket', 'instrument'],
    placeOf: ({ custodian }) => [custodian],
  },
  CustodyOffered: {
    wire: 'custody.custody-offered.v1',
    touches: touchesLotStream,
    visibility: whoMaySeeTransferEvent,
    placeOf: ({ to }) => [to],
  },
  TransferConfirmed: {
    wire: 'custody.transfer-confirmed.v1',
    touches: touchesLotStream,
    visibility: whoMaySeeTransferEvent,
  },
  OfferAccepted: {
    wire: 'custody.offer-accepted.v1',
    touches: ({ lot, frees }) => (frees ? [lotStream(lot), accountStream(frees.party)] : [lotStream(lot)]),
    visibility: whoMaySeeTransferEvent,
    placeOf: ({ to }) => [to],
  },
  TransferCancelled: {
    wire: 'custody.transfer-cancelled.v1',
    touches: touchesLotStream,
    // The buyer reads the sale's cancellation instead.
    visibility: ({ from, owner }) => membersAnd(from, owner),
  },
  BreachRecorded: { wire: 'custody.breach-recorded.v1', touches: touchesLotStream, visibility: 'community' },
  BreachCorrected: { wire: 'custody.breach-corrected.v1', touches: touchesLotStream, visibility: 'community' },
  WeightStated: {
    wire: 'custody.weight-stated.v1',
    touches: touchesLotStream,
    visibility: ({ owner, to }) => membersAnd(owner, to),
  },
  OfferDeclined: { wire: 'custody.offer-declined.v1', touches: touchesLotStream, visibility: whoMaySeeTransferEvent },
  OfferWithdrawn: { wire: 'custody.offer-withdrawn.v1', touches: touchesLotStream, visibility: whoMaySeeTransferEvent },
  OfferLapsed: { wire: 'custody.offer-lapsed.v1', touches: touchesLotStream, visibility: whoMaySeeTransferEvent },
  LoanExtended: {
    wire: 'custody.loan-extended.v1',
    touches: touchesLotStream,
    visibility: ({ owner, lender, borrower }) => membersAnd(owner, lender, borrower),
  },
  CustodyEntrusted: {
    wire: 'custody.custody-entrusted.v1',
    touches: touchesLotStream,
    visibility: ({ owner, person }) => [...membersAnd(owner), { person }],
  },
  CustodyReturned: {
    wire: 'custody.custody-returned.v1',
    touches: touchesLotStream,
    visibility: ({ owner, person }) => [...membersAnd(owner), { person }],
  },
  TrustSettled: {
    wire: 'custody.trust-settled.v1',
    touches: touchesLotStream,
    visibility: ({ owner, custodian, person }) => [...membersAnd(owner, custodian), { person }],
  },
  OwnershipGivenUp: {
    wire: 'custody.ownership-given-up.v1',
    touches: touchesLotStream,
    visibility: ({ custodian, person }) => [...membersAnd(custodian), { person }],
  },
  StayJudged: {
    wire: 'custody.stay-judged.v1',
    touches: touchesLotStream,
    visibility: ({ owner, custodian }) => membersAnd(owner, custodian),
  },
});
