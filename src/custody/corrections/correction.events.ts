// Correction events. They change no quantities: the bookings appended together with `CorrectionMade` do that.
import type { PartyId } from '#community';
import { describeEvents, type Event, type Fold, type Quantity } from '#kernel';
import type { AccountEvent } from '../limits/account.events.ts';
import { membersAnd, type LotId } from '../lot-state/lot.events.ts';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import { CAUSES } from '../lot-state/movement.events.ts';

export const correctionStream = (correction: string): string => `correction-${correction}`;

/**
 * `recovered` means that stolen material came back; it is booked against `taken`. `arrival` is the amount that a
 * receiver reported.
 */
export const ENTRY_CAUSES = [...CAUSES, 'recovered', 'arrival'] as const;
export type EntryCause = (typeof ENTRY_CAUSES)[number];

/** The reasons why a correction may need a second person's confirmation. */
export const CONFIRMATION_REASONS = ['large', 'relied-on', 'not-the-author', 'arrival'] as const;
export type ConfirmationReason = (typeof CONFIRMATION_REASONS)[number];

export interface CorrectionTerms {
  readonly correction: string;
  readonly lot: LotId;
  /** The entry's log position. */
  readonly entry: number;
  readonly cause: EntryCause;
  readonly material: string;
  /** The party that held the lot when the entry was made. For an arrival, the receiver. */
  readonly custodian: PartyId;
  readonly was: Quantity;
  /** The corrected amount. Zero strikes the entry out. */
  readonly quantity: Quantity;
  readonly reason?: string;
  /** Set if a handover was typed too high. The rest goes back into stock, instead of being lost. */
  readonly neverLeft?: true;
  readonly proposedBy: string;
}

export type CorrectionEvent =
  | Event<'CorrectionProposed', CorrectionTerms & { readonly because: ConfirmationReason }>
  /** `bookedOn` is the lot that holds the material now. `told` lists the other affected parties, who are notified. */
  | Event<'CorrectionMade', CorrectionTerms & { readonly bookedOn: LotId; readonly told: readonly PartyId[] }>
  | Event<'CorrectionDropped', Pick<CorrectionTerms, 'correction' | 'custodian'>>
  | Event<'CorrectionAcknowledged', { readonly correction: string; readonly party: PartyId }>;

export const correctionEvents = describeEvents<CorrectionEvent>({
  CorrectionProposed: {
    wire: 'custody.correction-proposed.v1',
    visibility: ({ custodian }) => membersAnd(custodian),
    internal: ['reason'],
  },
  CorrectionMade: {
    wire: 'custody.correction-made.v1',
    visibility: ({ custodian, told }) => membersAnd(custodian, ...told),
    internal: ['reason'],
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
