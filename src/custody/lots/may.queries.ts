// What somebody may do with a lot, and why not: which forms make sense. Whether an act is taken, the deciders say when it is done.
import {
  affiliatesOf,
  appliesTo,
  evaluate,
  quotasIn,
  representativeKey,
  type Clause,
  type CommunityTables,
  type Scope,
} from '#community';
import { bindingOn, type GovernanceTables } from '#governance';
import type { Role, Viewer, Instant } from '#kernel';
import { anyLot } from './lots.queries.ts';
import type { CustodyTables, LotRow, RequestRow, TransferRow } from './material-custody.queries.ts';
import type { custodyRejections } from '../rejections.ts';

/** Name of the refusal that somebody would meet. Nothing refuses a second request of the same party: it would only say the same again. */
export type WhyNot = keyof typeof custodyRejections | 'LotIsEmpty' | 'LotIsPacked' | 'LotOnHold' | 'AskedAlready';

export type May<T = object> = ({ readonly may: true } & T) | { readonly may: false; readonly why: WhyNot };

export interface LotMay {
  /** `as`: the PartyId that it is done for; `owned`: the ownership can be passed with it. */
  readonly offer: May<{ readonly as: string; readonly owned: boolean }>;
  /** Accept or decline the open offer. `missing`: what somebody has to be who confirms it before. */
  readonly answer: May<{ readonly as: string; readonly missing: readonly Role[] }>;
  readonly withdraw: May<{ readonly as: string }>;
  /** As a second person. */
  readonly confirm: May;
  /** Ask for it, in the name of one of these parties. */
  readonly ask: May<{ readonly as: readonly string[] }>;
  /** Answer the requests that wait for whoever holds it. */
  readonly reply: May<{ readonly as: string }>;
  readonly giveUp: May;
}

/** Who asks, and how things stand. */
export interface Asking {
  readonly viewer: Viewer;
  readonly people: Pick<CommunityTables, 'representative' | 'member' | 'party'>;
  readonly governance: Pick<GovernanceTables, 'protocol'>;
  readonly now: Instant;
  /** Of the lot that is asked about. */
  readonly isOnHold?: boolean;
}

const not = (why: WhyNot): { readonly may: false; readonly why: WhyNot } => ({ may: false, why });

/** A person acts for itself, a keeper for the community and its facilities, a representative in scope. */
export function actsAs({ viewer, people }: Pick<Asking, 'viewer' | 'people'>, party: string, scope: Scope): boolean {
  if (viewer.person === undefined) return false;
  if (party === viewer.person) return true;
  if (scope === 'transfers' && viewer.roles.includes('keeper') && people.party.get(party)?.kind === 'facility')
    return true;
  const appointed = people.representative.get(representativeKey(party, viewer.person));
  return (
    viewer.parties.includes(party) && (appointed === undefined || (appointed.scope as readonly Scope[]).includes(scope))
  );
}

export const isRepresented = ({ people, now }: Pick<Asking, 'people' | 'now'>, party: string): boolean =>
  [...people.representative.scan({ party })].some(
    ({ scope, until }) => now < until && (scope as readonly Scope[]).includes('transfers'),
  );

/** An outside party that nobody represents in handovers: a keeper records them. */
export const hasNoAccount = (asking: Pick<Asking, 'people' | 'now'>, party: string): boolean =>
  (asking.people.party.get(party)?.kind ?? 'facility') !== 'facility' && !isRepresented(asking, party);

/** An offer, with what its lot was made of. */
type OfferOfLot = TransferRow & Partial<Pick<LotRow, 'madeOf'>>;

const codesIn = (madeOf: LotRow['madeOf']) => (madeOf ?? []) as readonly string[];

/** What second persons have to be who have not confirmed an offer yet. Who takes the lot over is none. */
export function missingSeconds(
  { people, governance, now }: Omit<Asking, 'viewer'>,
  { material, madeOf, confirmedBy }: OfferOfLot,
  taker?: string,
): readonly Role[] {
  const seconds = (confirmedBy as readonly string[])
    .filter((person) => person !== taker)
    .map((person) => (people.member.get(person)?.roles ?? []) as readonly Role[]);
  const asked = new Set(
    bindingOn(governance, material, now, codesIn(madeOf)).flatMap(({ clauses }) =>
      clauses.flatMap((clause) => (clause.kind === 'two-person' ? clause.second : [])),
    ),
  );
  return [...asked].filter((role) => !seconds.some((roles) => roles.includes(role)));
}

function mayOffer(asking: Asking, lot: LotRow): LotMay['offer'] {
  const { custodian, owner, inTrustFor, transfer } = lot;
  if (!actsAs(asking, custodian, 'transfers')) return not('NotTheCustodian');
  if (lot.amount === '0') return not('LotIsEmpty');
  if (asking.isOnHold) return not('LotOnHold');
  if (lot.container !== null) return not('LotIsPacked');
  if (inTrustFor !== null && asking.people.member.get(inTrustFor)?.status === 'suspended') return not('HeldInTrust');
  return transfer === null
    ? { may: true, as: custodian, owned: actsAs(asking, owner, 'transfers') }
    : not('AlreadyOffered');
}

function mayConfirm(asking: Asking, offer: OfferOfLot): May {
  const { person, member, roles } = asking.viewer;
  if (person === undefined || !member) return not('MayNotConfirm');
  if ((offer.confirmedBy as readonly string[]).includes(person)) return not('ConfirmedAlready');
  // Every keeper acts for the community and its facilities, so one of them has to be able to confirm what goes there.
  const receives = offer.to === person || asking.people.representative.get(representativeKey(offer.to, person));
  if (offer.offeredBy === person || (receives && actsAs(asking, offer.to, 'transfers'))) return not('OwnOffer');
  return missingSeconds(asking, offer).some((role) => roles.includes(role)) ? { may: true } : not('MayNotConfirm');
}

/** The parties that the viewer can make requests for. */
export function asksFor(asking: Pick<Asking, 'viewer' | 'people'>): string[] {
  const {
    viewer: { parties, person = '' },
    people,
  } = asking;
  return parties.filter(
    (party) => people.representative.get(representativeKey(party, person)) && actsAs(asking, party, 'requests'),
  );
}

function mayAsk(
  asking: Asking,
  { custodian, offeredTo, amount }: LotRow,
  requests: readonly RequestRow[],
): LotMay['ask'] {
  const appointed = asksFor(asking);
  if (appointed.length === 0) return not('MayNotRequest');
  if (amount === '0') return not('LotIsEmpty');
  const others = appointed.filter((party) => party !== custodian);
  if (others.length === 0) return not('HeldAlready');
  const left = others.filter((party) => party !== offeredTo);
  if (left.length === 0) return not('AlreadyOffered');
  const as = left.filter(
    (party) => !requests.some((one) => one.party === party && (one.state === 'open' || one.state === 'offered')),
  );
  return as.length > 0 ? { may: true, as } : not('AskedAlready');
}

/** Whether the viewer can take a request back. */
export function mayTakeBack(asking: Asking, { party, state }: RequestRow): May<{ readonly as: string }> {
  if (!actsAs(asking, party, 'requests')) return not('MayNotRequest');
  if (state === 'offered') return not('RequestBeingAnswered');
  return state === 'open' ? { may: true, as: party } : not('RequestSettled');
}

function mayGiveUp({ viewer, isOnHold }: Asking, { owner, amount }: LotRow): May {
  if (owner !== viewer.person) return not('NotTheOwner');
  if (amount === '0') return not('LotIsEmpty');
  return isOnHold ? not('LotOnHold') : { may: true };
}

/** undefined where there is no such lot. Who may not see it can ask for it. */
export function mayWith(tables: CustodyTables, asking: Asking, id: string): LotMay | undefined {
  const { transfer, request } = tables;
  const row = anyLot(tables, id);
  if (!row) return undefined;
  const open = row.transfer === null ? undefined : transfer.get(row.transfer);
  const offer = open && { ...open, madeOf: row.madeOf };
  const holds = actsAs(asking, row.custodian, 'transfers');
  const receives = offer !== undefined && actsAs(asking, offer.to, 'transfers');
  const { person, roles } = asking.viewer;
  const keeper = offer?.enteredBy && roles.includes('keeper') ? person : undefined;
  const offerer = keeper ?? (offer && offer.to === offer.from ? offer.owner : row.custodian);
  const packed = row.container === null ? undefined : not('LotIsPacked');
  return {
    offer: mayOffer(asking, row),
    answer: receives
      ? (packed ?? { may: true, as: offer.to, missing: missingSeconds(asking, offer, asking.viewer.person) })
      : not(offer ? 'NotTheRecipient' : 'NoSuchOffer'),
    withdraw:
      offer && actsAs(asking, offerer, 'transfers')
        ? (packed ?? { may: true, as: offerer })
        : not(offer ? 'NotTheCustodian' : 'NoSuchOffer'),
    confirm: offer ? mayConfirm(asking, offer) : not('NoSuchOffer'),
    ask: mayAsk(asking, row, [...request.scan({ lot: id })]),
    reply: holds ? { may: true, as: row.custodian } : not('NotTheCustodian'),
    giveUp: mayGiveUp(asking, row),
  };
}

/**
 * Parties outside that a rule in force keeps a material from, with the rule's title. Who may have so much of it is not among them: that is
 * judged by the amount, when it is offered.
 */
export function closedTo(
  { people, governance, now }: Omit<Asking, 'viewer' | 'people'> & { readonly people: Pick<CommunityTables, 'party'> },
  material: string,
  madeOf?: LotRow['madeOf'],
): ReadonlyMap<string, string> {
  const bindings = bindingOn(governance, material, now, codesIn(madeOf));
  const all = [...governance.protocol.scan()].map(({ key, title }) => ({
    protocol: key,
    title,
    clauses: bindings.find(({ protocol }) => protocol === key)?.clauses ?? [],
  }));
  const limited = new Set(
    all
      .flatMap(({ clauses }) => quotasIn(clauses, material))
      .flatMap(({ party }) => [party, ...affiliatesOf({ party: people.party }, party)]),
  );
  const closed = new Map<string, string>();
  for (const { key: party, kind } of people.party.scan()) {
    if (kind === 'facility' || limited.has(party)) continue;
    const verdict = evaluate(all, {
      act: 'offer',
      material,
      madeOf: codesIn(madeOf),
      party,
      external: true,
      gets: 'custody',
      roles: [],
      seconded: [],
      attempts: [],
      at: now,
    });
    const denial = verdict.allowed ? undefined : verdict.denied[0];
    if (denial) closed.set(party, all.find(({ protocol }) => protocol === denial.protocol)?.title ?? denial.protocol);
  }
  return closed;
}

/** Open offers that the viewer can confirm as a second person, where a clause asks for one: at most `limit`. */
export function secondsAwaited(
  { lot, transfer, onOffer }: CustodyTables,
  asking: Asking,
  limit: number,
): TransferRow[] {
  const { viewer, governance } = asking;
  const inForce = [...governance.protocol.scan()].flatMap(({ clauses }) => clauses as readonly Clause[]);
  const pairs = inForce.filter((clause) => clause.kind === 'two-person' && viewer.roles.includes(clause.second));
  if (pairs.length === 0) return [];
  const awaited: TransferRow[] = [];
  for (const open of onOffer.scan()) {
    const { material = '', madeOf = null } = lot.get(open.key) ?? {};
    const offer =
      pairs.some((clause) => appliesTo(clause, { material, madeOf: codesIn(madeOf) })) && transfer.get(open.transfer);
    if (offer && mayConfirm(asking, { ...offer, madeOf }).may && awaited.push(offer) === limit) break;
  }
  return awaited;
}
