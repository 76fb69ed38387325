// A party: whoever can hold material besides the community and its members, and who may act for it.
import { describeEvents, instantOf, type Event, type Fold, type Instant, type Recorded } from '#kernel';
import type { PersonId } from '../people/person.ts';

export type PartyId = string;

export const partyStream = (party: PartyId): string => `party-${party}`;

/** A facility is the community's own; carriers and external parties are outside of it. */
export const PARTY_KINDS = ['external', 'facility', 'carrier'] as const;
export type PartyKind = (typeof PARTY_KINDS)[number];

/** What a representative may do for the party: ask for materials; offer, take over and decline lots. */
export const SCOPES = ['requests', 'transfers'] as const;
export type Scope = (typeof SCOPES)[number];

export type PartyEvent =
  /** `proposal`: where it was registered by a vote, and by no steward. */
  | Event<
      'PartyRegistered',
      { readonly party: PartyId; readonly kind: PartyKind; readonly name: string; readonly proposal?: string }
    >
  | Event<'PartyRenamed', { readonly party: PartyId; readonly name: string }>
  /** A protocol names the party, so the new name waits for a second steward. */
  | Event<'PartyNameProposed', { readonly party: PartyId; readonly name: string; readonly by: PersonId }>
  /** The proposed name was dropped. */
  | Event<'PartyNameKept', { readonly party: PartyId }>
  /** It was entered by mistake and never used. */
  | Event<'PartyRetired', { readonly party: PartyId }>
  | Event<'PartyAllied', { readonly party: PartyId; readonly proposal: string }>
  /** What it holds it still holds, and may hand over; it gets nothing more. */
  | Event<'PartyExpelled', { readonly party: PartyId; readonly proposal: string }>
  | Event<
      'RepresentativeAppointed',
      {
        readonly party: PartyId;
        readonly person: PersonId;
        readonly scope: readonly Scope[];
        /** The appointment ends here. */
        readonly until: Instant;
        readonly invitation: string;
      }
    >
  /** The two count as one where a clause limits what `party` may take. */
  | Event<'AffiliateDeclared', { readonly party: PartyId; readonly affiliate: PartyId }>
  | Event<'AffiliateStruckOff', { readonly party: PartyId; readonly affiliate: PartyId }>
  | Event<'RepresentativeRemoved', { readonly party: PartyId; readonly person: PersonId }>;

export const partyEvents = describeEvents<PartyEvent>({
  PartyRegistered: { wire: 'community.party-registered.v1', visibility: 'public' },
  PartyRenamed: { wire: 'community.party-renamed.v1', visibility: 'public' },
  PartyNameProposed: { wire: 'community.party-name-proposed.v1', visibility: 'community' },
  PartyNameKept: { wire: 'community.party-name-kept.v1', visibility: 'community' },
  PartyRetired: { wire: 'community.party-retired.v1', visibility: 'public' },
  PartyAllied: { wire: 'community.party-allied.v1', visibility: 'public' },
  PartyExpelled: { wire: 'community.party-expelled.v1', visibility: 'public' },
  AffiliateDeclared: { wire: 'community.affiliate-declared.v1', visibility: 'public' },
  AffiliateStruckOff: { wire: 'community.affiliate-struck-off.v1', visibility: 'public' },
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

/** An affiliate until an instant. */
export interface Former {
  readonly party: PartyId;
  readonly until: Instant;
}

/** Once each: the last time. */
export const formerlyAfter = (
  before: readonly Former[],
  { data: { affiliate }, time }: Recorded<Extract<PartyEvent, { type: 'AffiliateStruckOff' }>>,
): readonly Former[] => [
  ...before.filter(({ party: one }) => one !== affiliate),
  { party: affiliate, until: instantOf(time) },
];

export type Party =
  | { readonly status: 'absent' }
  | {
      readonly status: PartyStanding;
      readonly party: PartyId;
      readonly kind: PartyKind;
      readonly name: string;
      readonly proposedName?: { readonly name: string; readonly by: PersonId } | undefined;
      readonly representatives: readonly Representative[];
      /** Parties that take what this one may take. */
      readonly affiliates: readonly PartyId[];
      /** Those that were struck off: what they had taken until then counts still. */
      readonly formerly: readonly Former[];
      /** Proposals whose decisions about the party have been carried out. */
      readonly carriedOut: readonly string[];
    };

export const PARTY_STANDINGS = ['registered', 'allied', 'expelled', 'retired'] as const;
export type PartyStanding = (typeof PARTY_STANDINGS)[number];

export type KnownParty = Exclude<Party, { status: 'absent' }>;

/** On the books at all, expelled or not. */
export const isKnown = (state: Party): state is KnownParty => state.status !== 'absent';

/** Whether a party can still be dealt with, and so belongs in the lists to choose from. */
export const isActiveParty = ({ standing }: { readonly standing: string }): boolean =>
  standing === 'registered' || standing === 'allied';

/** Registered, and neither expelled nor retired since. */
export const isRegistered = (state: Party): state is KnownParty => isActiveParty({ standing: state.status });

/** Whether the party is outside the community: what an `all-external` clause binds. */
export const isExternal = (state: Party): boolean => isKnown(state) && state.kind !== 'facility';

/** The person's appointment by the party, while its term lasts. */
export const appointmentOf = (state: Party, person: PersonId, now: Instant): Representative | undefined =>
  isKnown(state) ? state.representatives.find((one) => one.person === person && now < one.until) : undefined;

/** Who acts for the party now. */
export const representativesOf = (state: Party, now: Instant): readonly PersonId[] =>
  isKnown(state) ? state.representatives.flatMap(({ person, until }) => (now < until ? person : [])) : [];

/** Whether the person may act for the party now, in a matter. */
export const isRepresentedBy = (state: Party, person: PersonId, now: Instant, scope: Scope): boolean =>
  appointmentOf(state, person, now)?.scope.includes(scope) ?? false;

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
    case 'PartyRetired':
      return { ...state, status: 'retired', proposedName: undefined };
    case 'PartyAllied':
      return { ...state, status: 'allied', carriedOut: [...state.carriedOut, event.data.proposal] };
    case 'PartyExpelled':
      return { ...state, status: 'expelled', carriedOut: [...state.carriedOut, event.data.proposal] };
    case 'AffiliateDeclared':
      return { ...state, affiliates: [...state.affiliates, event.data.affiliate] };
    case 'AffiliateStruckOff':
      return {
        ...state,
        affiliates: state.affiliates.filter((one) => one !== event.data.affiliate),
        formerly: formerlyAfter(state.formerly, event),
      };
    case 'RepresentativeRemoved':
      return { ...state, representatives: state.representatives.filter((one) => one.person !== event.data.person) };
    default:
      return state;
  }
}

export const party: Fold<PartyEvent, Party> = { name: 'party', initial: { status: 'absent' }, evolve };
