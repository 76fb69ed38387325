// Decides on recording a run. Its inputs are used up and its products are registered in one append.
import { isKnownParty, type Charter } from '#community';
import { accept, compare, decider, defined, dimensionOf, negated, Rejection, type Act } from '#kernel';
import { allocationClausesFor } from '../../limits/yield.ts';
import { actsFor, isInNameOf, type Holder } from '../../lot-state/holder.ts';
import { decideRegistration, type IntakeContext } from '../../lots/intake.ts';
import { USUAL_METHOD, CUSTODY_MODELS, type ClauseInForce, type CustodyModel } from '../../lot-state/lot.events.ts';
import type { AnyLotEvent, HeldLot } from '../../lot-state/lot.ts';
import { assertLotUnlocked, type MovementContext } from '../../movements/in-hand.ts';
import { requireValidQuantity, Movement, occurredAtField } from '../../movements/movement.ts';
import { movementRejections } from '../../movements/rejections.ts';
import { custodyRejections } from '../../lot-state/rejections.ts';
import { assertMassBalance, normaliseLosses, totalMass, withMassInKilograms, type Batch } from '../balance.ts';
import { whyFacilityCannotTake, type Facility } from '../../lot-state/facility.ts';
import { runRejections } from '../rejections.ts';
import type { RecordRun, RunInput } from './run.commands.ts';
import { judgeBalance, runFold, type LotLine, type Run, type RunStreamEvent } from './run.ts';

export interface RunContext extends MovementContext, Act {
  readonly operator: Holder;
  readonly facility: Facility;
  /** The state needed to check whether the facility and the owner may have each product, keyed by material. */
  readonly intakes: ReadonlyMap<string, Omit<IntakeContext, keyof Act>>;
}

export const productId = (act: Act, index: number): string => act.newId(`product ${index}`);

function intakeContextOf(material: string, context: RunContext): IntakeContext {
  const intake = context.intakes.get(material);
  if (!intake) throw new Error(`the intake of ${material} was not loaded`);
  return { ...context, ...intake };
}

/** Checks that the actor acts for the facility, and returns the facility's party. */
export function assertMayOperateFacility(context: RunContext) {
  const { operator, membership } = context;
  if (operator.kind !== 'facility' || !isKnownParty(operator.party)) throw runRejections.NoSuchFacility();
  if (!actsFor(operator, { act: context, membership }, 'transfers')) throw runRejections.MayNotRun();
  if (!isInNameOf(context, operator)) throw custodyRejections.InAnotherName();
  return operator.party;
}

export function assertWithinCapacity({ inputs }: Batch, { description }: Facility): void {
  const capacity = description?.capacity;
  if (capacity && compare(totalMass(inputs), capacity) > 0) throw runRejections.MoreThanFits({ capacity });
}

function consumeInput(input: RunInput, movement: Movement, context: RunContext): LotLine {
  const held = movement.lot(input.lot);
  const { lot, material, madeOf } = held;
  if (held.custodian !== context.operator.id) throw runRejections.NotAtFacility({ lot });
  if (held.quantity.amount === '0' && !input.quantity) throw movementRejections.LotIsEmpty({ lot });
  assertLotUnlocked(held);
  const refusal = whyFacilityCannotTake(context.facility, material);
  if (refusal) throw refusal;
  const quantity = input.quantity ? requireValidQuantity(input.quantity) : held.quantity;
  movement.book(lot, { cause: 'used', change: negated(quantity), partOf: { kind: 'run', id: context.newId() } });
  return { lot, ...withMassInKilograms({ material, quantity, mass: input.mass }), ...defined({ madeOf }) };
}

function requireSingleOwner([first, ...others]: readonly HeldLot[]): string {
  if (!first) throw runRejections.RunIsIncomplete();
  if (others.some(({ owner }) => owner !== first.owner)) throw runRejections.InputsOfSeveralOwners();
  return first.owner;
}

/**
 * A product gets the weakest chain-of-custody model of its inputs. It cannot be identity-preserved if several lots are
 * mixed.
 */
function productModelOf(lots: readonly HeldLot[]): CustodyModel {
  const weakest = CUSTODY_MODELS.findLast((model) => lots.some((lot) => lot.model === model)) ?? 'segregated';
  return weakest === 'identity-preserved' && lots.length > 1 ? 'segregated' : weakest;
}

/**
 * Whether an allocation clause already covers all of the run's inputs. If so, they were counted once already, and the
 * product must not add to the amount that the clause divides up.
 */
const isRework = ({ protocol, clause }: ClauseInForce, lots: readonly HeldLot[], charter: Charter): boolean =>
  lots.every(({ material }) =>
    allocationClausesFor(charter, material).some((one) => one.protocol === protocol && one.clause.id === clause),
  );

function registerProduct(
  { lot, material, quantity }: LotLine,
  lots: readonly HeldLot[],
  command: RecordRun,
  context: RunContext,
): AnyLotEvent {
  const { name } = assertMayOperateFacility(context);
  const { place, location = name } = context.facility.description ?? {};
  const registered = decideRegistration(
    {
      lot,
      material,
      quantity,
      location,
      ...defined({ place }),
      ...occurredAtField(command.occurredAt, context.now),
      method: USUAL_METHOD[dimensionOf(quantity.unit)],
      cause: 'made',
      provenance: name,
      model: productModelOf(lots),
      madeOf: [...new Set(lots.flatMap((input) => [input.material, ...(input.madeOf ?? [])]))],
    },
    intakeContextOf(material, context),
  );
  if (registered instanceof Rejection) throw registered;
  const sharedOut = registered.data.sharedOut?.filter((clause) => !isRework(clause, lots, context.charter));
  return { ...registered, data: { ...registered.data, ...defined({ sharedOut }) } };
}

export const runRecordingDecider = decider<RunStreamEvent, Run | null>()({
  ...runFold,
  decide: {
    RecordRun(command: RecordRun, _, context: RunContext) {
      const { party: facility } = assertMayOperateFacility(context);
      const recipe = context.facility.recipes.find((one) => one.recipe === command.recipe);
      if (command.recipe !== undefined && !recipe) throw runRejections.NoSuchRecipe();
      const movement = new Movement(context, context.lots, command.occurredAt);
      const batch = {
        inputs: command.inputs.map((input) => consumeInput(input, movement, context)),
        outputs: command.outputs.map((line, n) => ({
          lot: productId(context, n),
          ...withMassInKilograms({ ...line, quantity: requireValidQuantity(line.quantity) }),
          ...defined({ operation: line.operation }),
        })),
        losses: normaliseLosses(command.losses),
      };
      const lots = batch.inputs.map(({ lot }) => movement.lot(lot));
      const run = {
        run: context.newId(),
        facility,
        owner: requireSingleOwner(lots),
        ...defined({ recipe }),
        ...occurredAtField(command.occurredAt, context.now),
      };
      assertMassBalance(batch);
      assertWithinCapacity(batch, context.facility);
      for (const line of batch.outputs) movement.add(registerProduct(line, lots, command, context));
      for (const { lot, quantity, operation } of batch.outputs)
        if (operation) movement.book(lot, { cause: 'disposed', change: negated(quantity), operation });
      const state = judgeBalance(batch, recipe);
      return accept<RunStreamEvent>({ type: 'RunRecorded', data: { ...run, ...batch, state } }, ...movement.events);
    },
  },
});
