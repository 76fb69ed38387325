// Loads the state needed to decide on offers and their answers. Each loader takes the lot, so one command can load this
// for many lots.
import {
  charter,
  CHARTER_STREAM,
  evidence,
  evidenceStream,
  membership,
  memberStream,
  type Charter,
  type Membership,
} from '#community';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { loadReckoning, type Reckoning } from '../limits/account.ts';
import { placeFold, placeStream, type Place } from '../movements/place.ts';
import { loadHolder, type Holder } from './holder.ts';
import type { AcceptOffer, OfferCustody } from './lot.commands.ts';
import { lotStream, type LotId, type Passes } from './lot.events.ts';
import { lotFold, type Lot } from './lot.ts';
import { requestFold, requestStream, type Request } from './request.events.ts';

export type OfferTerms = Omit<OfferCustody, 'lot'>;
export type AcceptanceTerms = Omit<AcceptOffer, 'lot'>;

export interface TransferContext extends Act {
  readonly charter: Charter;
  /** The actor's membership. */
  readonly membership: Membership;
  readonly custodian: Holder;
  readonly owner: Holder;
  /** The party that the lot is offered to, or is about to be offered to. */
  readonly recipient: Holder;
  /** The account summaries of the custodian, owner and recipient, keyed by party id. */
  readonly reckonings: Readonly<Record<string, Reckoning>>;
}

export interface OfferContext extends TransferContext {
  /** The request that the offer answers, and the lots that may already be on offer for it. */
  readonly request?: { readonly state: Request; readonly lots: readonly Lot[] } | undefined;
}

export interface AnswerContext extends TransferContext {
  /** The people who have confirmed the open offer, with their current memberships. */
  readonly seconds: readonly { readonly person: string; readonly standing: Membership }[];
  readonly place?: Place | undefined;
  /** The photo hashes in the acceptance for which no evidence has been uploaded. */
  readonly unfiled: readonly string[];
}

/** The id of the part that a command splits off a lot: the part offered, or the part refused. */
export const partId = (act: Act, lot: LotId): LotId => act.newId(`part of ${lot}`);

/** Every movement loads the charter, so that its append fails if the protocols change in the meantime. */
export const loadStanding = (load: Load, { actor }: Act) => ({
  charter: load(charter, CHARTER_STREAM),
  membership: load(membership, memberStream(actor)),
});

/** The terms of an existing or planned offer. */
interface Offered {
  readonly to?: string | undefined;
  readonly transfer?: string | undefined;
  readonly passes?: Passes | undefined;
  readonly purpose?: string | undefined;
}

/**
 * The party or purpose whose share a transfer uses. Undefined unless the community is giving away a lot that it owns.
 */
export function givenTo(lot: Lot, { to, passes, purpose }: Offered, rules: Charter): string | undefined {
  if (lot.status === 'absent' || rules.status === 'absent' || passes !== 'ownership-and-custody') return undefined;
  return lot.owner === rules.community && to !== rules.community ? (purpose ?? to) : undefined;
}

export const loadHolderIfAny = (id: string | undefined, rules: Charter, load: Load): Holder =>
  id === undefined ? { kind: 'unknown', id: '' } : loadHolder(id, rules, load);

function loadTransfer(lot: Lot, offered: Offered, load: Load, act: Act): Omit<TransferContext, keyof Act> {
  const on = loadStanding(load, act);
  const holder = (id: string | undefined) => loadHolderIfAny(id, on.charter, load);
  const { custodian, owner } = lot.status === 'held' ? lot : {};
  const ends = { custodian: holder(custodian), owner: holder(owner), recipient: holder(offered.to) };
  if (lot.status === 'absent') return { ...on, ...ends, reckonings: {} };
  const of = { charter: on.charter, material: lot.material, now: act.now, transfer: offered.transfer };
  const others = [ends.custodian, ends.owner].map((end) => [end.id, loadReckoning(end, of, load)] as const);
  const own = loadReckoning(ends.recipient, { ...of, allotTo: givenTo(lot, offered, on.charter) }, load);
  return { ...on, ...ends, reckonings: Object.fromEntries([...others, [ends.recipient.id, own]]) };
}

/** Loads the lots whose state shows whether a request has an open offer or has been fulfilled. */
export function loadLotsOf(request: Request, load: Load): Lot[] {
  const ids = request.status === 'absent' ? [] : [request.lot, request.answeredWith];
  return ids.flatMap((id) => (id === undefined ? [] : load(lotFold, lotStream(id))));
}

/** Loads the stream of the part to be split off, because an append must be guarded on every lot that it creates. */
function guardPart(lot: Lot, load: Load, act: Act): void {
  if (lot.status === 'held') load(lotFold, lotStream(partId(act, lot.lot)));
}

export function loadOffer(
  lot: Lot,
  terms: OfferTerms & Pick<Offered, 'transfer'>,
  load: Load,
  act: Act,
): Omit<OfferContext, keyof Act> {
  if (terms.quantity) guardPart(lot, load, act);
  const state = terms.request === undefined ? undefined : load(requestFold, requestStream(terms.request));
  return { ...loadTransfer(lot, terms, load, act), request: state && { state, lots: loadLotsOf(state, load) } };
}

/** Loads the context for accepting, declining or withdrawing an offer. */
export function loadAcceptance(lot: Lot, terms: AcceptanceTerms, load: Load, act: Act): Omit<AnswerContext, keyof Act> {
  if (terms.refused) guardPart(lot, load, act);
  const { offer: open, forbidden = undefined } = lot.status === 'held' ? lot : {};
  const offer = forbidden?.transfer === terms.transfer ? forbidden : open;
  return {
    ...loadTransfer(lot, offer ?? {}, load, act),
    seconds: (offer?.confirmedBy ?? []).map((person) => ({ person, standing: load(membership, memberStream(person)) })),
    place: terms.place === undefined ? undefined : load(placeFold, placeStream(terms.place)),
    unfiled: (terms.evidence ?? []).filter((hash) => load(evidence, evidenceStream(hash)).status === 'absent'),
  };
}
