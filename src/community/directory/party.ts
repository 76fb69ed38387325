// A party is an organisation or a facility that can hold material. The community itself and its members are not
// registered as parties. A party's state includes its representatives.
import { describeEvents, ignoreUnknown, instantOf, type Event, type Fold, type Instant, type Recorded } from '#kernel';
import { proposalReaders } from '../charter/publicity.ts';
import type { PersonId } from './person.ts';

export type PartyId = string;

export const partyStream = (party: PartyId): string => `party-${party}`;

/** A facility belongs to the community. Carriers and external parties are outside it. */
export const PARTY_KINDS = ['external', 'facility', 'carrier'] as const;
export type PartyKind = (typeof PARTY_KINDS)[number];

/**
 * What a representative may do: `requests` is asking for materials, and `transfers` is offering, accepting and
 * declining lots.
 */
export const SCOPES = ['requests', 'transfers'] as const;
export type Scope = (typeof SCOPES)[number];

export type PartyEvent =
  /** `proposal` is set if a vote registered the party, not a steward. */
  | Event<
      'PartyRegistered',
      { readonly party: PartyId; readonly kind: PartyKind; readonly name: string; readonly proposal?: string }
    >
  | Event<'PartyRenamed', { readonly party: PartyId; readonly name: string }>
  /** A steward wants to rename a party that a protocol refers to. A second steward must confirm the new name. */
  | Event<'PartyNameProposed', { readonly party: PartyId; readonly name: string; readonly by: PersonId }>
  /** A steward has discarded the proposed new name, so the party keeps its current one. */
  | Event<'PartyNameKept', { readonly party: PartyId }>
  /** The party was entered by mistake and never used. */
  | Event<'PartyRetired', { readonly party: PartyId }>
  /** A steward says that the party is a second entry of the party `into`. Another steward must confirm this. */
  | Event<'PartyJoinProposed', { readonly party: PartyId; readonly into: PartyId; readonly by: PersonId }>
  /** A steward has discarded the proposal to join the party to another. */
  | Event<'PartyKeptApart', { readonly party: PartyId }>
  /** The party was a second entry of `into`. It is retired, and its figures count with those of `into`. */
  | Event<'PartyJoined', { readonly party: PartyId; readonly into: PartyId }>
  | Event<'PartyAllied', { readonly party: PartyId; readonly proposal: string }>
  /** An expelled party keeps the lots it holds and may hand them over, but receives no more. */
  | Event<
      'PartyExpelled',
      {
        readonly party: PartyId;
        readonly proposal: string;
        /** Set if a restore had lost the expulsion. The record may then lack the proposal, or its result. */
        readonly repeated?: true;
      }
    >
  | Event<
      'RepresentativeAppointed',
      {
        readonly party: PartyId;
        readonly person: PersonId;
        readonly scope: readonly Scope[];
        /** When the appointment ends. */
        readonly until: Instant;
        readonly invitation: string;
      }
    >
  /** The affiliate now shares any quota that a clause gives `party`. */
  | Event<'AffiliateDeclared', { readonly party: PartyId; readonly affiliate: PartyId }>
  | Event<'AffiliateStruckOff', { readonly party: PartyId; readonly affiliate: PartyId }>
  | Event<'RepresentativeRemoved', { readonly party: PartyId; readonly person: PersonId }>;

/** An entry keeps a name for good, so none is public. Others read a party's present name, where `party-sight.ts` allows. */
const membersAndParty = ({ party }: { readonly party: PartyId }) => ['community', { party }] as const;

export const partyEvents = describeEvents<PartyEvent>({
  PartyRegistered: { wire: 'community.party-registered.v1', visibility: membersAndParty },
  PartyRenamed: { wire: 'community.party-renamed.v1', visibility: membersAndParty },
  PartyNameProposed: { wire: 'community.party-name-proposed.v1', visibility: 'community' },
  PartyNameKept: { wire: 'community.party-name-kept.v1', visibility: 'community' },
  PartyRetired: { wire: 'community.party-retired.v1', visibility: 'community' },
  PartyJoinProposed: { wire: 'community.party-join-proposed.v1', visibility: 'community' },
  PartyKeptApart: { wire: 'community.party-kept-apart.v1', visibility: 'community' },
  PartyJoined: {
    wire: 'community.party-joined.v1',
    visibility: 'community',
    touches: ({ into }) => [partyStream(into)],
  },
  PartyAllied: { wire: 'community.party-allied.v1', visibility: proposalReaders },
  PartyExpelled: { wire: 'community.party-expelled.v1', visibility: proposalReaders },
  AffiliateDeclared: { wire: 'community.affiliate-declared.v1', visibility: membersAndParty },
  AffiliateStruckOff: { wire: 'community.affiliate-struck-off.v1', visibility: membersAndParty },
  RepresentativeAppointed: {
    wire: 'community.representative-appointed.v1',
    visibility: ({ party, person }) => ['community', { party }, { person }],
  },
  RepresentativeRemoved: {
    wire: 'community.representative-removed.v1',
    visibility: ({ party, person }) => ['community', { party }, { person }],
  },
});

export interface Representative {
  readonly person: PersonId;
  readonly scope: readonly Scope[];
  readonly until: Instant;
}

/** A former affiliate, and when it was removed. */
export interface FormerAffiliate {
  readonly party: PartyId;
  readonly until: Instant;
}

/** Adds a removed affiliate to the list of former affiliates, replacing any earlier entry for it. */
export const addFormerAffiliate = (
  before: readonly FormerAffiliate[],
  { data: { affiliate }, time }: Recorded<Extract<PartyEvent, { type: 'AffiliateStruckOff' }>>,
): readonly FormerAffiliate[] => [
  ...before.filter(({ party: one }) => one !== affiliate),
  { party: affiliate, until: instantOf(time) },
];

/** A steward's word that a party is a second entry of the party `into`. */
export interface ProposedJoin {
  readonly into: PartyId;
  readonly by: PersonId;
}

export type Party =
  | { readonly status: 'absent' }
  | {
      readonly status: PartyStanding;
      readonly party: PartyId;
      readonly kind: PartyKind;
      readonly name: string;
      readonly proposedName?: { readonly name: string; readonly by: PersonId } | undefined;
      readonly proposedJoin?: ProposedJoin | undefined;
      /** Whether another entry was joined to this one. */
      readonly hasDoubles?: true;
      /** The entry that this one was joined to, as its double. */
      readonly joinedTo?: PartyId;
      /** The id of the proposal that expelled the party. */
      readonly expelledBy?: string;
      readonly expelledAt?: Instant;
      readonly representatives: readonly Representative[];
      /** Ids of the parties that share this party's quotas. */
      readonly affiliates: readonly PartyId[];
      /** Former affiliates. Material that they took before their removal still counts towards this party's quotas. */
      readonly formerly: readonly FormerAffiliate[];
      /** Ids of the proposals about this party that have been carried out. */
      readonly carriedOut: readonly string[];
    };

export const PARTY_STANDINGS = ['registered', 'allied', 'expelled', 'retired'] as const;
export type PartyStanding = (typeof PARTY_STANDINGS)[number];

export type KnownParty = Exclude<Party, { status: 'absent' }>;

/** True if the party was ever registered, even if it is now expelled or retired. */
export const isKnownParty = (state: Party): state is KnownParty => state.status !== 'absent';

/** Whether the party is neither expelled nor retired. Forms offer only such parties as choices. */
export const isActiveParty = ({ standing }: { readonly standing: string }): boolean =>
  standing === 'registered' || standing === 'allied';

/** Registered, and neither expelled nor retired since. */
export const isRegistered = (state: Party): state is KnownParty => isActiveParty({ standing: state.status });

/** Whether the party is outside the community, and so covered by `all-external` clauses. */
export const isExternal = (state: Party): boolean => isKnownParty(state) && state.kind !== 'facility';

/** The person's current appointment as the party's representative, if any. */
export const appointmentOf = (state: Party, person: PersonId, now: Instant): Representative | undefined =>
  isKnownParty(state) ? state.representatives.find((one) => one.person === person && now < one.until) : undefined;

/** The people who currently represent the party. */
export const representativesOf = (state: Party, now: Instant): readonly PersonId[] =>
  isKnownParty(state) ? state.representatives.flatMap(({ person, until }) => (now < until ? person : [])) : [];

/** Whether the person currently represents the party within the given scope. */
export const isRepresentedBy = (state: Party, person: PersonId, now: Instant, scope: Scope): boolean =>
  appointmentOf(state, person, now)?.scope.includes(scope) ?? false;

const retire = (state: KnownParty): KnownParty => ({
  ...state,
  status: 'retired',
  proposedName: undefined,
  proposedJoin: undefined,
});

function evolve(state: Party, event: Recorded<PartyEvent>): Party {
  if (event.type === 'PartyRegistered') {
    const { proposal, ...registered } = event.data;
    return {
      status: 'registered',
      ...registered,
      representatives: [],
      affiliates: [],
      formerly: [],
      carriedOut: proposal === undefined ? [] : [proposal],
    };
  }
  if (state.status === 'absent') return state;
  switch (event.type) {
    case 'RepresentativeAppointed': {
      const { person, scope, until } = event.data;
      return {
        ...state,
        representatives: [...state.representatives.filter((one) => one.person !== person), { person, scope, until }],
      };
    }
    case 'PartyRenamed':
      return { ...state, name: event.data.name, proposedName: undefined };
    case 'PartyNameProposed':
      return { ...state, proposedName: { name: event.data.name, by: event.data.by } };
    case 'PartyNameKept':
      return { ...state, proposedName: undefined };
    case 'PartyJoinProposed':
      return { ...state, proposedJoin: { into: event.data.into, by: event.data.by } };
    case 'PartyKeptApart':
      return { ...state, proposedJoin: undefined };
    case 'PartyRetired':
      return retire(state);
    case 'PartyJoined':
      return event.data.into === state.party
        ? { ...state, hasDoubles: true }
        : { ...retire(state), joinedTo: event.data.into };
    case 'PartyAllied':
      return { ...state, status: 'allied', carriedOut: [...state.carriedOut, event.data.proposal] };
    case 'PartyExpelled': {
      const { proposal } = event.data;
      const expulsion = { expelledBy: proposal, expelledAt: instantOf(event.time) };
      return { ...state, status: 'expelled', ...expulsion, carriedOut: [...state.carriedOut, proposal] };
    }
    case 'AffiliateDeclared':
      return { ...state, affiliates: [...state.affiliates, event.data.affiliate] };
    case 'AffiliateStruckOff':
      return {
        ...state,
        affiliates: state.affiliates.filter((one) => one !== event.data.affiliate),
        formerly: addFormerAffiliate(state.formerly, event),
      };
    case 'RepresentativeRemoved':
      return { ...state, representatives: state.representatives.filter((one) => one.person !== event.data.person) };
    default:
      return ignoreUnknown(state, event);
  }
}

export const party: Fold<PartyEvent, Party> = { name: 'party', initial: { status: 'absent' }, evolve };
