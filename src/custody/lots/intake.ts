// Decides on registering a new lot, with its owner and custodian.
import {
  charter as charterFold,
  CHARTER_STREAM,
  communityRejections,
  holdsRole,
  findDwellDeadline,
  material as materialFold,
  materialStream,
  membership as membershipFold,
  memberStream,
  type Charter,
  type Membership,
} from '#community';
import { accept, decider, defined, dimensionOf, isPositive, quantity, refuse, Rejection, type Act } from '#kernel';
import type { Load } from '#runtime';
import { loadAccountSummary, type AccountSummary } from '../limits/account.ts';
import { toRejection, checkTransfer, type Violations } from '../enforcement/check-transfer.ts';
import {
  actsFor,
  canHold,
  cannotHold,
  isInNameOf,
  isOutside,
  loadHolder,
  whyHolderCannotTake,
  type Holder,
} from '../lot-state/holder.ts';
import type { RegisterLot } from './lot.commands.ts';
import type { LotEvent, Method } from '../lot-state/lot.events.ts';
import { lotFold, type Lot } from '../lot-state/lot.ts';
import type { Material } from './material.ts';
import { custodyRejections as rejections } from '../lot-state/rejections.ts';
import { allocationClausesFor } from '../limits/yield.ts';

export interface IntakeContext extends Act {
  readonly charter: Charter;
  readonly membership: Membership;
  readonly material: Material;
  readonly owner: Holder;
  readonly custodian: Holder;
  /** The custodian's overdue duties, siphon attempts and quota use, which the clauses are checked against. */
  readonly reckoning: AccountSummary;
}

const DIMENSIONS_BY_METHOD: Readonly<Record<Method, readonly string[]>> = {
  weighed: ['mass'],
  counted: ['count'],
  estimated: ['mass', 'volume', 'count'],
};

type LotRegistered = Extract<LotEvent, { type: 'LotRegistered' }>;

/** A new lot's details, as the command gives them. */
export type NewLot = Omit<LotRegistered['data'], 'owner' | 'custodian' | 'leaveBy' | 'reports' | 'sharedOut'>;

export function loadIntakeContext(
  command: Pick<RegisterLot, 'material' | 'owner' | 'custodian'>,
  load: Load,
  { actor, now }: Act,
): Omit<IntakeContext, keyof Act> {
  const rules = load(charterFold, CHARTER_STREAM);
  const custodian = loadHolder(command.custodian, rules, load);
  return {
    charter: rules,
    membership: load(membershipFold, memberStream(actor)),
    material: load(materialFold, materialStream(command.material)),
    owner: loadHolder(command.owner, rules, load),
    custodian,
    reckoning: loadAccountSummary(custodian, { charter: rules, material: command.material, now }, load),
  };
}

/** Checks an intake against the protocols, so that nobody can get forbidden material simply by registering it. */
export function findIntakeViolations(
  { material, madeOf }: Pick<NewLot, 'material' | 'madeOf'>,
  context: IntakeContext,
): Violations | undefined {
  const {
    charter,
    membership,
    owner,
    custodian,
    reckoning: { overdue, attempts },
    now,
  } = context;
  const taken = { act: 'intake', material, madeOf, taker: membership, overdue, attempts } as const;
  const leaves = isOutside(custodian) ? { leaves: {} } : {};
  return custodian.id === owner.id
    ? checkTransfer(charter, now, { ...taken, holder: owner, gets: 'ownership-and-custody', ...leaves })
    : checkTransfer(
        charter,
        now,
        { ...taken, holder: custodian, gets: 'custody', ...leaves },
        { ...taken, holder: owner, gets: 'ownership' },
      );
}

/** Validates a new lot and builds its event. Every lot that is taken in, found or made goes through here. */
export function decideRegistration(lot: NewLot, context: IntakeContext): LotRegistered | Rejection {
  const {
    charter,
    membership,
    owner,
    custodian,
    reckoning: { reports },
    now,
  } = context;
  const { material, method } = lot;
  const insider = !isOutside(custodian) && actsFor(custodian, { act: context, membership }, 'transfers');
  if (!holdsRole(membership, 'keeper') && !insider) return rejections.MayNotTakeIn();
  if (!isInNameOf(context, custodian, owner)) return rejections.InAnotherName();
  if (context.material.status === 'absent') return communityRejections.NotInTheCatalogue({ materials: [material] });
  for (const holder of [custodian, owner]) if (!canHold(holder)) return cannotHold(holder);
  const unwanted = (lot.cause === undefined || lot.isOpeningStock) && whyHolderCannotTake(custodian, material);
  if (unwanted) return unwanted;
  const stated = quantity(lot.quantity.amount, lot.quantity.unit);
  if (!isPositive(stated)) return rejections.NothingThere();
  if (dimensionOf(stated.unit) === 'count' && stated.amount.includes('.')) return rejections.PiecesAreWhole();
  if (!DIMENSIONS_BY_METHOD[method].includes(dimensionOf(stated.unit)))
    return rejections.MethodDoesNotFit({ method, unit: stated.unit });
  const violations = findIntakeViolations(lot, context);
  if (violations) return toRejection(violations);
  const sharings = owner.kind === 'community' ? allocationClausesFor(charter, material) : [];
  const duties = defined({
    leaveBy: findDwellDeadline(charter, { material, party: custodian.id, since: now }, now),
    reports: reports.length === 0 ? undefined : reports,
    sharedOut:
      sharings.length === 0
        ? undefined
        : sharings.map(({ protocol, clause, since }) => ({ protocol, clause: clause.id, since })),
  });
  return {
    type: 'LotRegistered',
    data: { ...lot, quantity: stated, owner: owner.id, custodian: custodian.id, ...duties },
  };
}

export const lotRegistrationDecider = decider<LotEvent, Lot>()({
  ...lotFold,
  decide: {
    RegisterLot(command: RegisterLot, _: Lot, context: IntakeContext) {
      const { material, method, instrument, ticket, location, provenance, model } = command;
      const lot = {
        lot: context.newId(),
        material,
        quantity: command.quantity,
        method,
        ...defined({ instrument, ticket }),
        location,
        provenance,
        model,
      };
      const registered = decideRegistration(lot, context);
      return registered instanceof Rejection ? refuse(registered) : accept(registered);
    },
  },
});
