// Decides on taking in a load. Every load first becomes its own lot, so that it can still be traced and corrected after
// it is merged into a heap.
import { communityRejections, isMember } from '#community';
import {
  accept,
  decider,
  defined,
  dimensionOf,
  isPositive,
  refuse,
  subtract,
  type Quantity,
  after,
  type Instant,
} from '#kernel';
import { requireAllowedPlace, type Destination } from '../movements/destination.ts';
import { decideRegistration, type IntakeContext } from '../lots/intake.ts';
import type { AnyLotEvent, Lot } from '../lot-state/lot.ts';
import { assertLotUnlocked } from '../movements/in-hand.ts';
import { requireValidQuantity, Movement, occurredAtField } from '../movements/movement.ts';
import { placeFieldsOf } from '../movements/place.ts';
import { findExceededLoadLimit } from './improbable.ts';
import type { TakeInLoad } from './intake.commands.ts';
import type { LoadBrought, LoadTakenIn } from './intake.events.ts';
import { USUAL_METHOD } from '../lot-state/lot.events.ts';
import { intakeRejections as rejections } from './rejections.ts';

export const loadsStream = (heap: string): string => `loads-${heap}`;

interface LoadContext extends IntakeContext, Destination {
  /** The new lot, and the heap that it goes into, if any. */
  readonly lots: readonly Lot[];
  readonly usual: Quantity | undefined;
  readonly isBringerKnown: boolean;
  /** When the first lot was recorded. Loaded only for opening stock. */
  readonly firstEntryAt?: Instant | undefined;
}

type LoadEvent = LoadTakenIn | LoadBrought | AnyLotEvent;

function nameBringer(lot: string, member: string | undefined, context: LoadContext): LoadBrought[] {
  if (member === undefined) return [];
  if (!isMember(context.membership)) throw communityRejections.MembersOnly();
  if (!context.isBringerKnown) throw rejections.BringerNotAMember();
  return [{ type: 'LoadBrought', data: { lot, member } }];
}

/** After that, a surplus is a find, which needs a reason or a count. */
const OPENING_PERIOD = { days: 90 };

export const isOpeningStockInTime = (firstEntryAt: Instant | undefined, now: Instant): boolean =>
  firstEntryAt === undefined || now <= after(firstEntryAt, OPENING_PERIOD);

function openingStockFields({ isOpeningStock, broughtBy }: TakeInLoad, { firstEntryAt, now }: LoadContext) {
  if (!isOpeningStock) return {};
  if (broughtBy !== undefined) throw rejections.OpeningStockNotBrought();
  if (!isOpeningStockInTime(firstEntryAt, now)) throw rejections.OpeningStockTooLate();
  return { cause: 'found', isOpeningStock } as const;
}

function subtractTare(command: TakeInLoad): {
  readonly net: Quantity;
  readonly gross?: Quantity;
  readonly tare?: Quantity;
} {
  const gross = requireValidQuantity(command.quantity);
  if (!command.tare || !isPositive(command.tare)) return { net: gross };
  if ([gross, command.tare].some(({ unit }) => dimensionOf(unit) !== 'mass')) throw rejections.TareNeedsMass();
  const tare = requireValidQuantity(command.tare);
  const net = subtract(gross, tare);
  if (!isPositive(net)) throw rejections.TareTooHeavy({ tare });
  return { net, gross, tare };
}

export const loadIntakeDecider = decider<LoadEvent, null>()({
  name: 'load',
  initial: null,
  evolve: () => null,
  decide: {
    TakeInLoad(command: TakeInLoad, _, context: LoadContext) {
      const { material, owner, custodian, provenance = '', into, ticket, occurredAt, confirmed } = command;
      const { net, ...weighing } = subtractTare(command);
      const lot = context.newId();
      const movement = new Movement(context, context.lots, occurredAt);
      const heap = into === undefined ? undefined : movement.lot(into);
      const { location, place } =
        heap && command.place === undefined ? heap : placeFieldsOf(requireAllowedPlace(context.custodian, context));
      const { method = USUAL_METHOD[dimensionOf(net.unit)], model = heap?.model ?? 'segregated' } = command;
      const load = { lot, material, quantity: net, method, model, provenance, location, ...defined({ place, ticket }) };
      const origin = { ...occurredAtField(occurredAt, context.now), ...openingStockFields(command, context) };
      movement.add(decideRegistration({ ...load, ...origin }, context));
      if (heap) {
        movement.merge(lot, heap.lot, command.inCount);
        assertLotUnlocked(heap);
      }
      const exceeded = findExceededLoadLimit(net, context.usual);
      if (exceeded && !confirmed) return refuse(rejections.ImprobableLoad({ net, ...exceeded }));
      const data = { lot, owner, custodian, ...weighing, ...defined({ into }), ...(confirmed ? { confirmed } : {}) };
      const named = nameBringer(lot, command.broughtBy, context);
      return accept<LoadEvent>({ type: 'LoadTakenIn', data }, ...movement.events, ...named);
    },
  },
});
