// Intake events: how a load was weighed, the empty weights of vehicles, and open matters (material that moved although
// its entry was refused).
import type { PartyId } from '#community';
import { describeEvents, type Event, type Instant, type Quantity } from '#kernel';
import { membersAnd, type LotId } from '../lot-state/lot.events.ts';

export type LoadTakenIn = Event<
  'LoadTakenIn',
  {
    readonly lot: LotId;
    readonly owner: PartyId;
    readonly custodian: PartyId;
    readonly into?: LotId;
    /** The scale's reading, if a tare was subtracted. */
    readonly gross?: Quantity;
    readonly tare?: Quantity;
    /** The keeper confirmed that the amount is right, even if it looks improbable. */
    readonly confirmed?: true;
  }
>;

/** An event of its own that touches no lot, because the load's other events can reach outside parties. */
export type LoadBrought = Event<
  'LoadBrought',
  {
    readonly lot: LotId;
    /** Id of the member who brought the load. */
    readonly member: string;
  }
>;

export type TareEvent =
  | Event<'TareRecorded', { readonly tare: string; readonly name: string; readonly mass: Quantity }>
  | Event<'TareRemoved', { readonly tare: string }>;

export const ENTRY_KINDS = ['intake', 'offer', 'acceptance'] as const;
export type EntryKind = (typeof ENTRY_KINDS)[number];

type MatterOpened = Event<
  'MatterOpened',
  {
    readonly matter: string;
    readonly kind: EntryKind;
    readonly material: string;
    readonly quantity: Quantity;
    readonly lot?: LotId;
    readonly party?: PartyId;
    /** The name that was typed instead of choosing a party. */
    readonly typedParty?: string;
    readonly refusal: string;
    readonly occurredAt?: Instant;
  }
>;

export type MatterEvent =
  | MatterOpened
  | Event<'MatterResolved', { readonly matter: string; readonly resolution: string }>;

export type IntakeEvent = LoadTakenIn | LoadBrought | TareEvent | MatterEvent;

const visibleToMembers = () => membersAnd();

export const intakeEvents = describeEvents<IntakeEvent>({
  LoadTakenIn: {
    wire: 'custody.load-taken-in.v1',
    isBookkeeping: true,
    visibility: ({ owner, custodian }) => membersAnd(owner, custodian),
  },
  LoadBrought: { wire: 'custody.load-brought.v1', visibility: visibleToMembers },
  TareRecorded: { wire: 'custody.tare-recorded.v1', visibility: visibleToMembers },
  TareRemoved: { wire: 'custody.tare-removed.v1', visibility: visibleToMembers },
  MatterOpened: { wire: 'custody.matter-opened.v1', visibility: visibleToMembers },
  MatterResolved: { wire: 'custody.matter-resolved.v1', visibility: visibleToMembers },
});
