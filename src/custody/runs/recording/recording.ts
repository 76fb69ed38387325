// Decides on recording a run. Its inputs are used up and its products are registered in one append.
import { isKnown, type Charter } from '#community';
import { accept, compare, decider, defined, dimensionOf, negated, Rejection, type Act } from '#kernel';
import { sharingsOf } from '../../limits/yield.ts';
import { actsFor, isInNameOf, type Holder } from '../../lots/holder.ts';
import { registration, type IntakeContext } from '../../lots/intake.ts';
import { USUAL_METHOD, CUSTODY_MODELS, type ClauseInForce, type CustodyModel } from '../../lots/lot.events.ts';
import type { AnyLotEvent, HeldLot } from '../../lots/lot.ts';
import { assertFree, type MovementContext } from '../../movements/in-hand.ts';
import { measured, Movement, occurred } from '../../movements/movement.ts';
import { movementRejections } from '../../movements/rejections.ts';
import { custodyRejections } from '../../rejections.ts';
import { assertBalances, isWithinTolerance, namedLosses, totalMass, weighed, type Batch } from '../balance.ts';
import { turnedAway, type Facility } from '../facilities/facility.ts';
import { runRejections } from '../rejections.ts';
import type { RecordRun, RunInput } from './run.commands.ts';
import { runFold, type LotLine, type Run, type OnRunStream } from './run.ts';

export interface RunContext extends MovementContext, Act {
  readonly operator: Holder;
  readonly facility: Facility;
  /** The state needed to check whether the facility and the owner may have each product, keyed by material. */
  readonly intakes: ReadonlyMap<string, Omit<IntakeContext, keyof Act>>;
}

export const productId = (act: Act, index: number): string => act.newId(`product ${index}`);

function intakeOf(material: string, context: RunContext): IntakeContext {
  const intake = context.intakes.get(material);
  if (!intake) throw new Error(`the intake of ${material} was not loaded`);
  return { ...context, ...intake };
}

/** Checks that the actor acts for the facility, and returns the facility's party. */
export function operated(context: RunContext) {
  const { operator, membership } = context;
  if (operator.kind !== 'facility' || !isKnown(operator.party)) throw runRejections.NoSuchFacility();
  if (!actsFor(operator, { act: context, membership }, 'transfers')) throw runRejections.MayNotRun();
  if (!isInNameOf(context, operator)) throw custodyRejections.InAnotherName();
  return operator.party;
}

export function assertFits({ inputs }: Batch, { description }: Facility): void {
  const capacity = description?.capacity;
  if (capacity && compare(totalMass(inputs), capacity) > 0) throw runRejections.MoreThanFits({ capacity });
}

function use(input: RunInput, movement: Movement, context: RunContext): LotLine {
  const held = movement.lot(input.lot);
  const { lot, material, madeOf } = held;
  if (held.custodian !== context.operator.id) throw runRejections.NotAtFacility({ lot });
  if (held.quantity.amount === '0' && !input.quantity) throw movementRejections.LotIsEmpty({ lot });
  assertFree(held);
  const refusal = turnedAway(context.facility, material);
  if (refusal) throw refusal;
  const quantity = input.quantity ? measured(input.quantity) : held.quantity;
  movement.book(lot, { cause: 'used', change: negated(quantity), partOf: { kind: 'run', id: context.newId() } });
  return { lot, ...weighed({ material, quantity, mass: input.mass }), ...defined({ madeOf }) };
}

function ownerOf([first, ...others]: readonly HeldLot[]): string {
  if (!first) throw runRejections.RunIsIncomplete();
  if (others.some(({ owner }) => owner !== first.owner)) throw runRejections.InputsOfSeveralOwners();
  return first.owner;
}

/**
 * A product gets the weakest chain-of-custody model of its inputs. It cannot be identity-preserved if several lots are
 * mixed.
 */
function modelOf(lots: readonly HeldLot[]): CustodyModel {
  const weakest = CUSTODY_MODELS.findLast((model) => lots.some((lot) => lot.model === model)) ?? 'segregated';
  return weakest === 'identity-preserved' && lots.length > 1 ? 'segregated' : weakest;
}

/** Whether the clause already shares out all the inputs. If so, the product must not increase the shares again. */
const isRework = ({ protocol, clause }: ClauseInForce, lots: readonly HeldLot[], charter: Charter): boolean =>
  lots.every(({ material }) =>
    sharingsOf(charter, material).some((one) => one.protocol === protocol && one.clause.id === clause),
  );

function product(
  { lot, material, quantity }: LotLine,
  lots: readonly HeldLot[],
  command: RecordRun,
  context: RunContext,
): AnyLotEvent {
  const { name } = operated(context);
  const { place, location = name } = context.facility.description ?? {};
  const registered = registration(
    {
      lot,
      material,
      quantity,
      location,
      ...defined({ place }),
      ...occurred(command.occurredAt, context.now),
      method: USUAL_METHOD[dimensionOf(quantity.unit)],
      cause: 'made',
      provenance: name,
      model: modelOf(lots),
      madeOf: [...new Set(lots.flatMap((input) => [input.material, ...(input.madeOf ?? [])]))],
    },
    intakeOf(material, context),
  );
  if (registered instanceof Rejection) throw registered;
  const sharedOut = registered.data.sharedOut?.filter((clause) => !isRework(clause, lots, context.charter));
  return { ...registered, data: { ...registered.data, ...defined({ sharedOut }) } };
}

export const recording = decider<OnRunStream, Run | null>()({
  ...runFold,
  decide: {
    RecordRun(command: RecordRun, _, context: RunContext) {
      const { party: facility } = operated(context);
      const recipe = context.facility.recipes.find((one) => one.recipe === command.recipe);
      if (command.recipe !== undefined && !recipe) throw runRejections.NoSuchRecipe();
      const movement = new Movement(context, context.lots, command.occurredAt);
      const batch = {
        inputs: command.inputs.map((input) => use(input, movement, context)),
        outputs: command.outputs.map((line, n) => ({
          lot: productId(context, n),
          ...weighed({ ...line, quantity: measured(line.quantity) }),
        })),
        losses: namedLosses(command.losses),
      };
      const lots = batch.inputs.map(({ lot }) => movement.lot(lot));
      const run = {
        run: context.newId(),
        facility,
        owner: ownerOf(lots),
        ...defined({ recipe }),
        ...occurred(command.occurredAt, context.now),
      };
      assertBalances(batch);
      assertFits(batch, context.facility);
      for (const line of batch.outputs) movement.add(product(line, lots, command, context));
      const state = isWithinTolerance(batch, recipe) ? 'balanced' : 'unusual';
      return accept<OnRunStream>({ type: 'RunRecorded', data: { ...run, ...batch, state } }, ...movement.events);
    },
  },
});
