// Corrections on record. The quantities themselves change by the bookings that follow `CorrectionMade` in the same append.
import type { PartyId } from '#community';
import { describeEvents, type Event, type Fold, type Quantity } from '#kernel';
import type { AccountEvent } from '../limits/account.events.ts';
import { membersAnd, type LotId } from '../lots/lot.events.ts';
import type { AnyLotEvent } from '../lots/lot.ts';
import { CAUSES } from '../movements/movement.events.ts';

export const correctionStream = (correction: string): string => `correction-${correction}`;

/** `recovered`: taken material came back, which is booked against `taken`. `arrival`: what a receiver says has arrived. */
export const ENTRY_CAUSES = [...CAUSES, 'recovered', 'arrival'] as const;
export type EntryCause = (typeof ENTRY_CAUSES)[number];

/** Why one person cannot make a correction alone. */
export const GROUNDS_FOR_A_SECOND = ['large', 'relied-on', 'not-the-author', 'arrival'] as const;
export type GroundForASecond = (typeof GROUNDS_FOR_A_SECOND)[number];

export interface CorrectionTerms {
  readonly correction: string;
  readonly lot: LotId;
  /** Position of the entry. */
  readonly entry: number;
  readonly cause: EntryCause;
  readonly material: string;
  /** When the entry was made; for an arrival, the receiver. */
  readonly custodian: PartyId;
  readonly was: Quantity;
  /** Zero strikes the entry out. */
  readonly quantity: Quantity;
  readonly reason?: string;
  readonly proposedBy: string;
}

export type CorrectionEvent =
  | Event<'CorrectionProposed', CorrectionTerms & { readonly because: GroundForASecond }>
  /** `bookedOn`: the lot that has the material now. `told`: the other parties whose books it changes. */
  | Event<'CorrectionMade', CorrectionTerms & { readonly bookedOn: LotId; readonly told: readonly PartyId[] }>
  | Event<'CorrectionDropped', Pick<CorrectionTerms, 'correction' | 'custodian'>>
  | Event<'CorrectionAcknowledged', { readonly correction: string; readonly party: PartyId }>;

export const correctionEvents = describeEvents<CorrectionEvent>({
  CorrectionProposed: { wire: 'custody.correction-proposed.v1', visibility: ({ custodian }) => membersAnd(custodian) },
  CorrectionMade: {
    wire: 'custody.correction-made.v1',
    visibility: ({ custodian, told }) => membersAnd(custodian, ...told),
    touches: ({ correction }) => [correctionStream(correction)],
  },
  CorrectionDropped: { wire: 'custody.correction-dropped.v1', visibility: ({ custodian }) => membersAnd(custodian) },
  CorrectionAcknowledged: { wire: 'custody.correction-acknowledged.v1', visibility: ({ party }) => membersAnd(party) },
});

export type Correction =
  | { readonly status: 'absent' | 'dropped' }
  | { readonly status: 'waiting'; readonly terms: CorrectionTerms }
  | { readonly status: 'made'; readonly unreadBy: readonly PartyId[] };

export const correctionFold: Fold<CorrectionEvent | AnyLotEvent | AccountEvent, Correction> = {
  name: 'correction',
  initial: { status: 'absent' },
  evolve(state, { type, data }) {
    switch (type) {
      case 'CorrectionProposed': {
        const { because: _, ...terms } = data;
        return { status: 'waiting', terms };
      }
      case 'CorrectionMade':
        return { status: 'made', unreadBy: data.told };
      case 'CorrectionDropped':
        return { status: 'dropped' };
      case 'CorrectionAcknowledged':
        return state.status === 'made'
          ? { ...state, unreadBy: state.unreadBy.filter((party) => party !== data.party) }
          : state;
      default:
        return state;
    }
  },
};
