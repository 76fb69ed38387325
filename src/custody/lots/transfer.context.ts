// What offers and their answers are decided with. Each function takes the lot, so one act can load this for many lots.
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
  /** The actor's. */
  readonly membership: Membership;
  readonly custodian: Holder;
  readonly owner: Holder;
  /** To whom the lot is, or is to be, offered. */
  readonly recipient: Holder;
  /** How the account of each of them bears on it, by PartyId. */
  readonly reckonings: Readonly<Record<string, Reckoning>>;
}

export interface OfferContext extends TransferContext {
  /** The request that the offer names, and the lots that may be on offer for it already. */
  readonly request?: { readonly state: Request; readonly lots: readonly Lot[] } | undefined;
}

export interface AnswerContext extends TransferContext {
  /** Who has confirmed the open offer, as they stand now. */
  readonly seconds: readonly { readonly person: string; readonly standing: Membership }[];
  readonly place?: Place | undefined;
  /** Hashes that the acceptance names, but that are not on file. */
  readonly unfiled: readonly string[];
}

/** The id of what an act splits off a lot: the part offered, or the part refused. */
export const partId = (act: Act, lot: LotId): LotId => act.newId(`part of ${lot}`);

/** The rules and the actor's standing: with every movement, so that the append is guarded on the charter. */
export const loadStanding = (load: Load, { actor }: Act) => ({
  charter: load(charter, CHARTER_STREAM),
  membership: load(membership, memberStream(actor)),
});

/** What is offered, or to be. */
interface Offered {
  readonly to?: string | undefined;
  readonly transfer?: string | undefined;
  readonly passes?: Passes | undefined;
  readonly purpose?: string | undefined;
}

/** To whom or for what the community gives a lot away; undefined where it does not. */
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

/** The lots that know whether a request is being answered, or has been met. */
export function loadLotsOf(request: Request, load: Load): Lot[] {
  const ids = request.status === 'absent' ? [] : [request.lot, request.answeredWith];
  return ids.flatMap((id) => (id === undefined ? [] : load(lotFold, lotStream(id))));
}

/** An append has to be guarded on every lot that it creates. */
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

/** Also serves for declining and withdrawing. */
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
