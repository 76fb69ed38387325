// Loads the state needed to decide on offers and their answers. Each loader takes the lot, so one command can load this
// for many lots.
import {
  evidenceDecider,
  evidenceStream,
  loadCharterAndMembership,
  membership,
  memberStream,
  type Charter,
  type Membership,
} from '#community';
import { defined, type Act } from '#kernel';
import type { Load } from '#runtime';
import { loadAccountSummary, type AccountSummary } from '../limits/account.ts';
import { loadFreeableRation } from '../limits/freeing.ts';
import { loadDailyStocks, type DailyStocks } from '../movements/daily-stock.ts';
import { placeFold, placeStream, type Place } from '../movements/place.ts';
import { loadHolder, isUnrepresented, type Holder } from '../lot-state/holder.ts';
import type { AcceptOffer, OfferCustody } from './lot.commands.ts';
import { lotStream, type FreedRation, type LotId } from '../lot-state/lot.events.ts';
import { lotFold, type Lot } from '../lot-state/lot.ts';
import { requestFold, requestStream, type Request } from '../lot-state/request.events.ts';
import { type PartialOfferTerms, shareRecipientOf } from '../limits/yield.ts';
import type { QuotaFacts } from '../enforcement/attempt.events.ts';
import { findQuotaTime, loadDeparture, type LateFacts } from './late-handover.ts';

export type OfferTerms = Omit<OfferCustody, 'lot'>;
export type AcceptanceTerms = Omit<AcceptOffer, 'lot'>;

/** What only a keeper's handover has. */
interface KeeperTerms {
  /** The time that the keeper stated. */
  readonly leftAt?: string | undefined;
  /** Set if it comes from a report. Its time then counts even if the buyer has got an account since. */
  readonly isReported?: boolean;
}

export interface TransferContext extends Act, QuotaFacts, LateFacts {
  readonly charter: Charter;
  /** The actor's membership. */
  readonly membership: Membership;
  readonly custodian: Holder;
  readonly owner: Holder;
  /** The party that the lot is offered to, or is about to be offered to. */
  readonly recipient: Holder;
  /** The account summaries of the custodian, owner and recipient, keyed by party id. */
  readonly reckonings: Readonly<Record<string, AccountSummary>>;
  readonly dailyStocks: DailyStocks;
  /** Set while the lot is on loan. */
  readonly lender?: Holder | undefined;
  /** The lot that a borrowed part was taken from, if this transfer may end the loan. */
  readonly loanSource?: Lot | undefined;
  /** If a member gives the community back what they took under a ration, the most that this frees. */
  readonly givenBack?: FreedRation | undefined;
}

export interface OfferContext extends TransferContext {
  /** The request that the offer answers, and the lots that may already be on offer for it. */
  readonly request?: { readonly state: Request; readonly lots: readonly Lot[] } | undefined;
  /** True if a keeper records that a loan came back. */
  readonly isLoanReturn?: boolean;
}

export interface AnswerContext extends TransferContext {
  /** The people who have confirmed the open offer, with their current memberships. */
  readonly seconds: readonly { readonly person: string; readonly standing: Membership }[];
  readonly place?: Place | undefined;
  /** The photo hashes in the acceptance for which no evidence has been uploaded. */
  readonly unfiled: readonly string[];
}

/** The id of the part that a command splits off a lot: the part offered, or the part refused. */
export const splitPartId = (act: Act, lot: LotId): LotId => act.newId(`part of ${lot}`);

export const loadHolderIfAny = (id: string | undefined, rules: Charter, load: Load): Holder =>
  id === undefined ? { kind: 'unknown', id: '' } : loadHolder(id, rules, load);

function loadTransferContext(
  lot: Lot,
  offered: PartialOfferTerms & KeeperTerms,
  load: Load,
  act: Act,
): Omit<TransferContext, keyof Act> {
  const standing = loadCharterAndMembership(load, act);
  const loadParty = (id: string | undefined) => loadHolderIfAny(id, standing.charter, load);
  const { custodian, owner } = lot.status === 'held' ? lot : {};
  const parties = { custodian: loadParty(custodian), owner: loadParty(owner), recipient: loadParty(offered.to) };
  if (lot.status === 'absent') return { ...standing, ...parties, reckonings: {}, dailyStocks: new Map() };
  const loan = lot.offer?.loan ?? (lot.loan?.lender === offered.to ? lot.loan : undefined);

  const query = { charter: standing.charter, material: lot.material, now: act.now, transfer: offered.transfer };
  const giverSummaries = [parties.custodian, parties.owner].map(
    (end) => [end.id, loadAccountSummary(end, query, load)] as const,
  );
  const { leftAt, isReported } = offered;
  const isDated = leftAt !== undefined && (isReported || isUnrepresented(parties.recipient, act.now));
  const departure = isDated ? loadDeparture(leftAt, act.now, load) : undefined;
  const recipientSummary = loadAccountSummary(
    parties.recipient,
    { ...query, allotTo: shareRecipientOf(lot, offered, standing.charter), rulesThen: departure?.rules },
    load,
  );
  return {
    ...standing,
    ...parties,
    reckonings: Object.fromEntries([...giverSummaries, [parties.recipient.id, recipientSummary]]),
    dailyStocks: loadDailyStocks([lot], offered.occurredAt, standing.charter, load),
    lender: lot.loan && loadParty(lot.loan.lender),
    loanSource: loan && load(lotFold, lotStream(loan.source)),
    givenBack: loadFreeableRation(lot, parties, offered.passes, load),
    ...(departure && defined({ departure, countsAt: findQuotaTime(departure, recipientSummary.takings, query) })),
  };
}

/** Loads the lots whose state shows whether a request has an open offer or has been fulfilled. */
export function loadLotsForRequest(request: Request, load: Load): Lot[] {
  const ids = request.status === 'absent' ? [] : [request.lot, request.answeredWith];
  return ids.flatMap((id) => (id === undefined ? [] : load(lotFold, lotStream(id))));
}

/** Loads the stream of the part to be split off, because an append must be guarded on every lot that it creates. */
function guardNewPartStream(lot: Lot, load: Load, act: Act): void {
  if (lot.status === 'held') load(lotFold, lotStream(splitPartId(act, lot.lot)));
}

export function loadOfferContext(
  lot: Lot,
  terms: OfferTerms & KeeperTerms & Pick<PartialOfferTerms, 'transfer'>,
  load: Load,
  act: Act,
): Omit<OfferContext, keyof Act> {
  if (terms.quantity) guardNewPartStream(lot, load, act);
  const state = terms.request === undefined ? undefined : load(requestFold, requestStream(terms.request));
  return {
    ...loadTransferContext(lot, terms, load, act),
    request: state && { state, lots: loadLotsForRequest(state, load) },
  };
}

/** Loads the context for accepting, declining or withdrawing an offer. */
export function loadAnswerContext(
  lot: Lot,
  terms: AcceptanceTerms,
  load: Load,
  act: Act,
): Omit<AnswerContext, keyof Act> {
  if (terms.refused) guardNewPartStream(lot, load, act);
  const { offer: open, forbidden = undefined } = lot.status === 'held' ? lot : {};
  const offer = forbidden?.transfer === terms.transfer ? forbidden : open;
  const leftAt = offer?.entered && offer.occurredAt;
  return {
    ...loadTransferContext(lot, { ...offer, occurredAt: terms.occurredAt, leftAt }, load, act),
    seconds: (offer?.confirmedBy ?? []).map((person) => ({ person, standing: load(membership, memberStream(person)) })),
    place: terms.place === undefined ? undefined : load(placeFold, placeStream(terms.place)),
    unfiled: (terms.evidence ?? []).filter((hash) => load(evidenceDecider, evidenceStream(hash)).status === 'absent'),
  };
}
