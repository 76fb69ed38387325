// Works out which actions a viewer can take on a lot, so that pages show only the useful forms. The deciders still make
// the real decision.
import {
  yieldsToMembers,
  affiliatesOf,
  coversMaterialOrInputs,
  evaluateClauses,
  quotasIn,
  representativeKey,
  type CommunityTables,
  type Scope,
  type Clause,
  isForCouncil,
} from '#community';
import { listProtocolBindings, protocolsCovering, type GovernanceTables } from '#governance';
import { type Role, type Viewer, type Instant, defined, massOf } from '#kernel';
import { collectQuotaTakings } from '../limits/account.ts';
import { findLotUnchecked } from '../material-custody/lots.queries.ts';
import type { CustodyTables, LotRow, RequestRow, TransferRow } from '../material-custody/material-custody.queries.ts';
import type { custodyRejections } from '../lot-state/rejections.ts';

/**
 * The name of the rejection that the action would get. `AskedAlready` is not a real rejection: a repeated request is
 * allowed, but pointless.
 */
type WhyNot = keyof typeof custodyRejections | 'LotIsEmpty' | 'LotIsPacked' | 'LotOnHold' | 'AskedAlready';

export type Permission<T = object> = ({ readonly may: true } & T) | { readonly may: false; readonly why: WhyNot };

export interface LotPermissions {
  /** `as` is the party that the viewer would act for. `owned` is true if ownership can be passed too. */
  readonly offer: Permission<{ readonly as: string; readonly owned: boolean }>;
  /** Accept or decline the open offer. `missing` lists the roles that still have to confirm it first. */
  readonly answer: Permission<{ readonly as: string; readonly missing: readonly Role[] }>;
  readonly withdraw: Permission<{ readonly as: string }>;
  /** Confirm the open offer as a second person. */
  readonly confirm: Permission;
  /** Request the lot on behalf of one of these parties. */
  readonly ask: Permission<{ readonly as: readonly string[] }>;
  /** Answer the open requests for the lot, on behalf of its holder. */
  readonly reply: Permission<{ readonly as: string }>;
  readonly giveUp: Permission;
}

/** The viewer, and the state that their permissions depend on. */
export interface LotActionContext {
  readonly viewer: Viewer;
  readonly people: Pick<CommunityTables, 'representative' | 'member' | 'party'>;
  readonly governance: Pick<GovernanceTables, 'protocol'>;
  readonly now: Instant;
  /** Whether the lot in question is on hold. */
  readonly isOnHold?: boolean;
}

const mayNot = (why: WhyNot): { readonly may: false; readonly why: WhyNot } => ({ may: false, why });

/**
 * Whether the viewer acts for a party: for themselves, as a keeper for the community and its facilities, or as a
 * representative with this scope.
 */
export function viewerActsFor(
  { viewer, people }: Pick<LotActionContext, 'viewer' | 'people'>,
  party: string,
  scope: Scope,
): boolean {
  if (viewer.person === undefined) return false;
  if (party === viewer.person) return true;
  if (scope === 'transfers' && viewer.roles.includes('keeper') && people.party.get(party)?.kind === 'facility')
    return true;
  const appointed = people.representative.get(representativeKey(party, viewer.person));
  return viewer.parties.includes(party) && (appointed === undefined || appointed.scope.includes(scope));
}

export const isRepresented = ({ people, now }: Pick<LotActionContext, 'people' | 'now'>, party: string): boolean =>
  [...people.representative.scan({ party })].some(({ scope, until }) => now < until && scope.includes('transfers'));

/** Whether this is an outside party with no representative for transfers. A keeper records its handovers. */
export const hasNoAccount = (asking: Pick<LotActionContext, 'people' | 'now'>, party: string): boolean =>
  (asking.people.party.get(party)?.kind ?? 'facility') !== 'facility' && !isRepresented(asking, party);

/** An offer, with the materials that its lot was made from. */
type OfferOfLot = TransferRow & { readonly madeOf?: LotRow['madeOf'] | undefined };

/** Whether a council's clause yields for an open offer. That has passed the members' quotas, so they count as unused. */
function isAllowedByMembers(
  { people, governance, now }: Omit<LotActionContext, 'viewer'>,
  clause: Clause,
  offer: OfferOfLot,
): boolean {
  const { material, madeOf, to: party, passes: gets } = offer;
  const protocols = listProtocolBindings(governance, now);
  const quotas = protocols.flatMap(({ clauses }) => quotasIn(clauses, material));
  return yieldsToMembers(clause, protocols, {
    act: 'acceptance',
    material,
    madeOf: madeOf ?? [],
    party,
    external: true,
    gets,
    roles: [],
    seconded: [],
    attempts: [],
    takings: collectQuotaTakings(
      quotas,
      party,
      (id) => affiliatesOf(people, id),
      () => [],
    ),
    ...defined({ mass: massOf(offer) }),
    at: now,
  });
}

/** The roles that still have to confirm an offer. A confirmation by the person who accepts the lot does not count. */
export function missingConfirmationRoles(
  { people, governance, now }: Omit<LotActionContext, 'viewer'>,
  offer: OfferOfLot,
  taker?: string,
): readonly Role[] {
  const { material, madeOf, confirmedBy } = offer;
  const seconds = confirmedBy
    .filter((person) => person !== taker)
    .map((person) => people.member.get(person)?.roles ?? []);
  const required = new Set(
    protocolsCovering(governance, material, now, madeOf ?? []).flatMap((protocol) =>
      protocol.clauses.flatMap((clause) => {
        if (clause.kind !== 'two-person') return [];
        return isForCouncil(protocol) && isAllowedByMembers({ people, governance, now }, clause, offer)
          ? []
          : clause.second;
      }),
    ),
  );
  return [...required].filter((role) => !seconds.some((roles) => roles.includes(role)));
}

function mayOffer(asking: LotActionContext, lot: LotRow): LotPermissions['offer'] {
  const { custodian, owner, inTrustFor, transfer } = lot;
  if (!viewerActsFor(asking, custodian, 'transfers')) return mayNot('NotTheCustodian');
  if (lot.amount === '0') return mayNot('LotIsEmpty');
  if (asking.isOnHold) return mayNot('LotOnHold');
  if (lot.container !== null) return mayNot('LotIsPacked');
  if (inTrustFor !== null && asking.people.member.get(inTrustFor)?.status === 'suspended') return mayNot('HeldInTrust');
  return transfer === null
    ? { may: true, as: custodian, owned: viewerActsFor(asking, owner, 'transfers') }
    : mayNot('AlreadyOffered');
}

function mayConfirmOffer(asking: LotActionContext, offer: OfferOfLot): Permission {
  const { person, member, roles } = asking.viewer;
  if (person === undefined || !member) return mayNot('MayNotConfirm');
  if (offer.confirmedBy.includes(person)) return mayNot('ConfirmedAlready');
  // Being a keeper does not make somebody the recipient here. Otherwise nobody could confirm an offer to the community
  // or its facilities.
  const receives = offer.to === person || asking.people.representative.get(representativeKey(offer.to, person));
  if (offer.offeredBy === person || (receives && viewerActsFor(asking, offer.to, 'transfers')))
    return mayNot('OwnOffer');
  return missingConfirmationRoles(asking, offer).some((role) => roles.includes(role))
    ? { may: true }
    : mayNot('MayNotConfirm');
}

/** The parties that the viewer can make requests for. */
export function partiesViewerRequestsFor(asking: Pick<LotActionContext, 'viewer' | 'people'>): string[] {
  const {
    viewer: { parties, person = '' },
    people,
  } = asking;
  return parties.filter(
    (party) => people.representative.get(representativeKey(party, person)) && viewerActsFor(asking, party, 'requests'),
  );
}

function mayRequestLot(
  asking: LotActionContext,
  { custodian, offeredTo, amount }: LotRow,
  requests: readonly RequestRow[],
): LotPermissions['ask'] {
  const appointed = partiesViewerRequestsFor(asking);
  if (appointed.length === 0) return mayNot('MayNotRequest');
  if (amount === '0') return mayNot('LotIsEmpty');
  const others = appointed.filter((party) => party !== custodian);
  if (others.length === 0) return mayNot('HeldAlready');
  const left = others.filter((party) => party !== offeredTo);
  if (left.length === 0) return mayNot('AlreadyOffered');
  const as = left.filter(
    (party) => !requests.some((one) => one.party === party && (one.state === 'open' || one.state === 'offered')),
  );
  return as.length > 0 ? { may: true, as } : mayNot('AskedAlready');
}

export function mayWithdrawRequest(
  asking: LotActionContext,
  { party, state }: RequestRow,
): Permission<{ readonly as: string }> {
  if (!viewerActsFor(asking, party, 'requests')) return mayNot('MayNotRequest');
  if (state === 'offered') return mayNot('RequestBeingAnswered');
  return state === 'open' ? { may: true, as: party } : mayNot('RequestSettled');
}

function mayGiveUp({ viewer, isOnHold }: LotActionContext, { owner, amount }: LotRow): Permission {
  if (owner !== viewer.person) return mayNot('NotTheOwner');
  if (amount === '0') return mayNot('LotIsEmpty');
  return isOnHold ? mayNot('LotOnHold') : { may: true };
}

/**
 * Lists what the viewer may do with a lot, or undefined if it does not exist. A viewer may request a lot even if they
 * cannot see it.
 */
export function lotPermissionsFor(
  tables: CustodyTables,
  asking: LotActionContext,
  id: string,
): LotPermissions | undefined {
  const { transfer, request } = tables;
  const row = findLotUnchecked(tables, id);
  if (!row) return undefined;
  const open = row.transfer === null ? undefined : transfer.get(row.transfer);
  const offer = open && { ...open, madeOf: row.madeOf };
  const holds = viewerActsFor(asking, row.custodian, 'transfers');
  const receives = offer !== undefined && viewerActsFor(asking, offer.to, 'transfers');
  const { person, roles } = asking.viewer;
  const keeper = offer?.enteredBy && roles.includes('keeper') ? person : undefined;
  const offerer = keeper ?? (offer && offer.to === offer.from ? offer.owner : row.custodian);
  const packed = row.container === null ? undefined : mayNot('LotIsPacked');
  return {
    offer: mayOffer(asking, row),
    answer: receives
      ? (packed ?? { may: true, as: offer.to, missing: missingConfirmationRoles(asking, offer, asking.viewer.person) })
      : mayNot(offer ? 'NotTheRecipient' : 'NoSuchOffer'),
    withdraw:
      offer && viewerActsFor(asking, offerer, 'transfers')
        ? (packed ?? { may: true, as: offerer })
        : mayNot(offer ? 'NotTheCustodian' : 'NoSuchOffer'),
    confirm: offer ? mayConfirmOffer(asking, offer) : mayNot('NoSuchOffer'),
    ask: mayRequestLot(asking, row, [...request.scan({ lot: id })]),
    reply: holds ? { may: true, as: row.custodian } : mayNot('NotTheCustodian'),
    giveUp: mayGiveUp(asking, row),
  };
}

/**
 * Maps each outside party that is barred from a material to the title of the protocol that bars it. Parties with a
 * quota are left out, because whether they are refused depends on the amount offered.
 */
export function partiesBarredFrom(
  {
    people,
    governance,
    now,
  }: Omit<LotActionContext, 'viewer' | 'people'> & { readonly people: Pick<CommunityTables, 'party'> },
  material: string,
  madeOf?: LotRow['madeOf'],
): ReadonlyMap<string, string> {
  const bindings = protocolsCovering(governance, material, now, madeOf ?? []);
  const all = [...governance.protocol.scan()].map(({ key, title, decidedBy }) => ({
    protocol: key,
    title,
    decidedBy,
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
    const verdict = evaluateClauses(all, {
      act: 'offer',
      material,
      madeOf: madeOf ?? [],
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

/** Up to `limit` open offers that need a second person and that the viewer can confirm. */
export function offersAwaitingConfirmation(
  { lot, transfer, onOffer }: CustodyTables,
  asking: LotActionContext,
  limit: number,
): TransferRow[] {
  const { viewer, governance } = asking;
  const inForce = [...governance.protocol.scan()].flatMap(({ clauses }) => clauses);
  const pairs = inForce.filter((clause) => clause.kind === 'two-person' && viewer.roles.includes(clause.second));
  if (pairs.length === 0) return [];
  const awaited: TransferRow[] = [];
  for (const open of onOffer.scan()) {
    const { material = '', madeOf = null } = lot.get(open.key) ?? {};
    const offer =
      pairs.some((clause) => coversMaterialOrInputs(clause, { material, madeOf: madeOf ?? [] })) &&
      transfer.get(open.transfer);
    if (offer && mayConfirmOffer(asking, { ...offer, madeOf }).may && awaited.push(offer) === limit) break;
  }
  return awaited;
}
