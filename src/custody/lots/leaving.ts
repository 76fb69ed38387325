// Checks whether lots may leave the community, with a dry run of a handover to an outsider. Nothing is recorded.
import {
  coversMaterial,
  coversMaterialOrInputs,
  activeBarriersOf,
  protocolBindingsAt,
  rulesOf,
  materialAndInputs,
  type Charter,
} from '#community';
import { defined, SYSTEM_ACTOR, type Act, type Event, type Fold, type Instant, type Rejection } from '#kernel';
import type { Inquiry, Load, StreamCache, WholeLog } from '#runtime';
import { checkTransfer, leavesCommunity, toRejection } from '../enforcement/check-transfer.ts';
import { rejectionIfOnHold } from '../holds/on-hold.ts';
import { isOutside, type Holder } from '../lot-state/holder.ts';
import { lotStream, type Passes } from '../lot-state/lot.events.ts';
import { isEmpty, lotFold, type HeldLot } from '../lot-state/lot.ts';
import { buildRecipientCheck, drawsOnAllowance } from './receiving.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { loadAnswerContext, loadOfferContext, type OfferContext, type TransferContext } from './transfer.context.ts';
import { decideAuthorisedOffer } from './transfer.ts';

/**
 * The reasons why a lot may or may not leave.
 * `depends`: a barrier or clause stops some outsiders, or the lot belongs to one, and no recipient was named.
 * `not-for-sale`: custody may pass but ownership may not, and there is no offer to say which is intended.
 */
export const LEAVING_GROUNDS = ['refused', 'depends', 'not-for-sale', 'free', 'offered', 'handed-over'] as const;

export interface LotLeaving {
  readonly lot: string;
  readonly ground: (typeof LEAVING_GROUNDS)[number];
  /** The recipient's id, or null for any outsider. */
  readonly to: string | null;
  readonly refusal: ReturnType<Rejection['toJSON']> | null;
}

interface LeavingQuery {
  readonly lots: readonly string[];
  /** The recipient. Defaults to the outsider who holds the lot or was offered it. */
  readonly to?: string;
  readonly now: Instant;
}

const NIL = '00000000-0000-0000-0000-000000000000';

/** Pass this as `to` to check for a recipient who is not registered. */
export const ANY_OUTSIDER = NIL;

/** An outsider with no exemption, no quota and no history. */
export const UNREGISTERED_OUTSIDER: Holder = {
  kind: 'external',
  id: ANY_OUTSIDER,
  party: {
    status: 'registered',
    party: NIL,
    kind: 'external',
    name: '',
    representatives: [],
    affiliates: [],
    formerly: [],
    carriedOut: [],
  },
};

/**
 * Dry-runs an offer and its acceptance, and returns the rejection, if any. If the lot already has an open offer to
 * `to`, that offer's terms are used instead of `passes`.
 */
function whyHandoverWouldFail(lot: HeldLot, to: string, passes: Passes, load: Load, act: Act): Rejection | undefined {
  const { offer, ...unoffered } = lot;
  const open = offer?.to === to ? offer : undefined;
  const terms = { to, passes: open?.passes ?? passes, ...defined({ purpose: open?.purpose }) };
  const transfer = open?.transfer ?? NIL;
  const loaded = loadOfferContext(lot, { ...terms, transfer }, load, act);
  const context = { ...act, ...loaded, ...(to === ANY_OUTSIDER && { recipient: UNREGISTERED_OUTSIDER }) };

  const offering = decideAuthorisedOffer(open ? unoffered : lot, terms, context, transfer);
  if (!offering.accepted) return offering.rejection;
  if (lot.container !== undefined && countsTowardsLimit(lot, terms.passes, context))
    return custodyRejections.LotMustTravelAlone();
  const seconds = loadAnswerContext(lot, { transfer }, load, act).seconds.map(({ standing }) => standing);
  const violations = checkTransfer(context.charter, act.now, {
    ...buildRecipientCheck(lot, terms.passes, context),
    act: 'acceptance',
    seconds,
  });
  return violations && toRejection(violations);
}

/**
 * Checks a lot that an outsider already holds. The clauses allowed the handover, so only barriers are checked. A
 * barrier raised since then still stops goods that the community owns.
 */
function checkBarriersAfterHandover(lot: HeldLot, context: TransferContext): Rejection | undefined {
  const { material, madeOf } = lot;
  const { charter, custodian: holder, now } = context;
  const leaves = leavesCommunity(lot, context, UNREGISTERED_OUTSIDER);
  const violations = checkTransfer(charter, now, {
    act: 'offer',
    gets: 'custody',
    material,
    madeOf,
    holder,
    ...leaves,
  });
  return violations?.barriers && toRejection({ ...violations, clauses: [] });
}

function isForbiddenToSomeOutsiders(lot: HeldLot, charter: Charter, now: Instant): boolean {
  const clauses = protocolBindingsAt(charter, now).flatMap((binding) => binding.clauses);
  return (
    activeBarriersOf(charter, now).some((barrier) =>
      materialAndInputs(lot).some((one) => coversMaterial(barrier.scope, one)),
    ) || clauses.some((clause) => rulesOf(clause).dependsOnRecipient(clause) && coversMaterialOrInputs(clause, lot))
  );
}

function checkLotMayLeave(lot: HeldLot, namedRecipient: string | undefined, load: Load, act: Act): LotLeaving {
  const context = { ...act, ...loadAnswerContext(lot, { transfer: NIL }, load, act) };
  const to = namedRecipient ?? [context.recipient, context.custodian].find(isOutside)?.id;
  const toLotLeaving = (ground: LotLeaving['ground'], refusal?: Rejection): LotLeaving => ({
    lot: lot.lot,
    ground: refusal ? 'refused' : ground,
    to: to ?? null,
    refusal: refusal?.toJSON() ?? null,
  });
  if (to === lot.custodian && isOutside(context.custodian) && !isEmpty(lot))
    return toLotLeaving('handed-over', rejectionIfOnHold(lot, context) ?? checkBarriersAfterHandover(lot, context));
  // A lot that an outsider owns or holds is not ours to give to whoever turns up.
  const claimant = [context.owner, context.custodian].find(isOutside)?.id;
  if (claimant !== undefined && !lot.offer && !isEmpty(lot) && to !== lot.owner)
    return to === undefined
      ? toLotLeaving('depends')
      : toLotLeaving('refused', custodyRejections.NotTheirsToTake({ party: claimant }));
  const whyRefused = (passes: Passes) => whyHandoverWouldFail(lot, to ?? ANY_OUTSIDER, passes, load, act);
  const refusal = whyRefused('custody');
  if (refusal || lot.offer) return toLotLeaving('offered', refusal);
  if (to === undefined && isForbiddenToSomeOutsiders(lot, context.charter, act.now)) return toLotLeaving('depends');
  return toLotLeaving(whyRefused('ownership-and-custody')?.name === 'DeniedByProtocol' ? 'not-for-sale' : 'free');
}

/**
 * A loader that reads each fold from the log only once, however many lots are checked. It can load nothing but folds,
 * which is all that these checks need.
 */
function createCachingLoader(log: Pick<WholeLog, 'fold'>): Load {
  const states = new Map<string, unknown>();
  const load: WholeLog['fold'] = <E extends Event, S>(fold: Fold<E, S>, stream: string) => {
    const key = `${fold.name} ${stream}`;
    if (!states.has(key)) states.set(key, log.fold(fold, stream));
    return states.get(key) as S;
  };
  return load as Load;
}

/** Reads the cached folds that commands use, instead of the log. */
export const loaderOfCachedStreams = (folds: Pick<StreamCache, 'load'>): Load =>
  createCachingLoader({ fold: (fold, stream) => folds.load(fold, stream).state });

export const dryRunAct = (now: Instant): Act => ({ actor: SYSTEM_ACTOR, now, commandId: NIL, newId: () => NIL });

export const mayLeaveInquiry: Inquiry<LeavingQuery, readonly LotLeaving[]> = {
  name: 'may-leave',
  answer(log, { lots, to, now }) {
    const load = createCachingLoader(log);
    const act = dryRunAct(now);
    return lots.flatMap((id) => {
      const lot = load(lotFold, lotStream(id));
      return lot.status === 'held' ? [checkLotMayLeave(lot, to, load, act)] : [];
    });
  },
};

/**
 * Whether the lot would count towards a limit on what the recipient may take (a quota, a ration or a share). If so, it
 * cannot travel in a container, because limits are reserved for one transfer at a time, not atomically for several
 * lots.
 */
export function countsTowardsLimit(lot: HeldLot, gets: Passes, context: OfferContext): boolean {
  const check = buildRecipientCheck(lot, gets, context);
  return check.allotted !== undefined || drawsOnAllowance({ ...check, act: 'offer' }, context);
}
