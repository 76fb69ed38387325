// The charter's state: the community's identity, its rules and the protocols in force. It is one stream that rarely
// changes. Every enactment and every movement of material is written only if that stream has not changed since it was
// read.
import {
  canonicalJson,
  contentHash,
  ignoreUnknown,
  instantOf,
  msOf,
  bucketOf,
  emptyBuckets,
  withBucket,
  type Fold,
  type Instant,
  type Recorded,
  type Buckets,
  defined,
} from '#kernel';
import type { Encrypted } from '#runtime';
import { barrierIdOf, applyBarrierEvent, barriersInForceAt, type Barrier } from './barrier.ts';
import {
  type CharterEvent,
  type FounderInvitation,
  type CharterPart,
  type TrackedPart,
  trackedPartOf,
} from './charter.events.ts';
import { quotasIn, type Binding, type Clause } from './clause.ts';
import type { Quota } from './clauses/quota.ts';
import { coversMaterial } from './clauses/terms.ts';
import { applyClauseSuspensionEvent, isSuspensionActive, type Suspension } from './clause-suspension.ts';
import { applyHoldEvent, type Hold, type HoldEvent } from './hold.ts';
import type { Order, OrderOnRole } from './order.ts';
import { emergencyDecisionOf, applyRatification, type EmergencyState } from './ratification.ts';
import { applyResolutionEvent, NO_RESOLUTIONS, type ResolutionEvent, type Resolutions } from './resolution.ts';
import { decisionsArePublic } from './publicity.ts';
import { settingsChangedBy } from './rule-changes.ts';
import type { Rules } from './rules.ts';
import { bodyOf, type Body, type ByCouncil } from './body.ts';

export const CHARTER_STREAM = 'charter-self';

export interface ProtocolInForce extends ByCouncil {
  readonly protocol: string;
  readonly title: string;
  readonly proseHash: string;
  readonly clauses: readonly Clause[];
  /** The proposal whose vote enacted it. */
  readonly proposal: string;
  /** The charter revision that its enactment created. */
  readonly charterRevision: number;
  /** Log position at which the protocol came into force. */
  readonly since: number;
  /**
   * For each clause id, when its current wording came into force. A clause keeps this date if a new version of the
   * protocol leaves it unchanged.
   */
  readonly clausesSince: Readonly<Record<string, Instant>>;
  /** For each clause id, the charter revision that introduced its current wording. */
  readonly clausesFrom: Readonly<Record<string, number>>;
  readonly until?: Instant;
}

/**
 * The result of trying to enact a proposal. `charterRevision` is the revision that the enactment created or, if it was
 * refused, the revision that conflicted with the proposal.
 */
interface EnactmentResult {
  readonly charterRevision: number;
  /** The part of the charter that had changed, if that prevented the enactment. */
  readonly refused?: CharterPart;
  readonly superseded?: true;
  readonly clauses?: readonly string[];
  readonly by?: string;
  /** If enactment was refused, the charter revision at the time when the proposal's text was frozen. */
  readonly frozenAt?: number;
  /** The order to carry out on a person's or a party's stream. */
  readonly ordered?: Order;
  /** All the orders of an election to a role. */
  readonly orders?: readonly OrderOnRole[];
  /** The name of the rejection, if the measure could not be carried out. */
  readonly cause?: string;
}

export type Charter =
  | { readonly status: 'absent' }
  | (EmergencyState & {
      /** Forming until each founder has accepted the charter. */
      readonly status: 'forming' | 'in-force';
      readonly community: string;
      readonly name: string;
      readonly timeZone: string;
      readonly language: string;
      readonly charterText: string;
      readonly rules: Rules;
      /** The log position at which a vote last made decisions public. */
      readonly decisionsOpenedAt?: number;
      readonly firstFounder: string;
      readonly firstFounderName: Encrypted;
      readonly foundersAreKeepers?: true;
      /** The invitations of the founders who have not yet accepted the charter. */
      readonly openSeats: readonly FounderInvitation[];
      /** Founders who accepted the charter, in order. */
      readonly founders: readonly string[];
      /** Starts at 1, and goes up with each measure that changes the charter. */
      readonly revision: number;
      /** The latest enactment result for each proposal id. */
      readonly settled: Buckets<Readonly<Record<string, EnactmentResult>>>;
      /** Suspensions of clauses in the protocols in force. */
      readonly suspensions: readonly Suspension[];
      readonly holds?: readonly Hold[];
      readonly resolutions: Resolutions;
      /**
       * For each part of the charter, the revision at which it last changed. No entry if it is unchanged since the
       * founding.
       */
      readonly moved: Readonly<Partial<Record<TrackedPart, number>>>;
      /**
       * For each part of the charter, the id of the proposal that last changed it. No entry if its last change was an
       * expiry.
       */
      readonly movers: Readonly<Partial<Record<TrackedPart, string>>>;
      /** For each protocol that was ever in force, who voted on it last. An emergency session counts as the members. */
      readonly lastDecidedBy: Readonly<Partial<Record<CharterPart, Body>>>;
    });

export type CharterInForce = Extract<Charter, { status: 'forming' | 'in-force' }> & { readonly status: 'in-force' };

export const isInForce = (state: Charter): state is CharterInForce => state.status === 'in-force';

export const findProtocolInForce = (state: Charter, protocol: string): ProtocolInForce | undefined =>
  state.status === 'absent' ? undefined : state.protocols.find((one) => one.protocol === protocol);

/** The protocols in force, each with the clauses that are suspended at the given time. */
export const protocolBindingsAt = (state: Charter, at: Instant): readonly Binding[] =>
  state.status === 'absent'
    ? []
    : state.protocols.map(({ protocol, title, clauses, clausesSince: since, council = false }) => {
        const suspended = state.suspensions
          .filter((one) => one.protocol === protocol && isSuspensionActive(one, at))
          .map(({ clause }) => clause);
        return suspended.length === 0
          ? { protocol, title, clauses, since, council }
          : { protocol, title, clauses, since, council, suspended };
      });

/** A vote can lift any barrier that has not expired, even one that is temporarily lifted already. */
export const isBarrierLiftable = (state: Charter, barrier: string, at: Instant): boolean =>
  state.status !== 'absent' && state.barriers.some((one) => one.barrier === barrier && at < one.until);

/** The barriers in force at the given time. */
export const activeBarriersOf = (state: Charter, at: Instant): readonly Barrier[] =>
  state.status === 'absent' ? [] : barriersInForceAt(state.barriers, at);

/** The clauses that cover a material, across all protocols in force. */
export const clausesOnMaterial = (state: Charter, material: string): readonly Clause[] =>
  state.status === 'absent'
    ? []
    : state.protocols.flatMap(({ clauses }) => clauses.filter((clause) => coversMaterial(clause, material)));

export const quotasOnMaterial = (state: Charter, material: string): readonly Quota[] =>
  quotasIn(clausesOnMaterial(state, material), material);

/** The charter revision at which a part last changed. */
export const lastChangedRevision = (state: Charter, touched: TrackedPart): number =>
  state.status === 'absent' ? 0 : (state.moved[touched] ?? 0);

/** Ids of a protocol's clauses whose wording changed after `time`, which is in ms. */
export const clausesChangedSince = (state: Charter, protocol: string, time: number): readonly string[] =>
  Object.entries(findProtocolInForce(state, protocol)?.clausesSince ?? {}).flatMap(([clause, since]) =>
    msOf(since) > time ? clause : [],
  );

/**
 * The id of the proposal that last changed a part of the charter. Undefined if no proposal has, or if the part's last
 * change was an expiry.
 */
export const lastChangingProposal = (state: Charter, touched: TrackedPart): string | undefined =>
  state.status === 'absent' ? undefined : state.movers[touched];

type FoundedCharter = Exclude<Charter, { status: 'absent' }>;

function markPartChanged(
  state: FoundedCharter,
  touched: TrackedPart,
  revision: number,
  mover?: string,
): FoundedCharter {
  const { [touched]: _, ...others } = state.movers;
  return {
    ...state,
    revision,
    moved: { ...state.moved, [touched]: revision },
    movers: mover === undefined ? others : { ...others, [touched]: mover },
  };
}

export const findEnactmentResult = ({ settled }: FoundedCharter, proposal: string): EnactmentResult | undefined =>
  bucketOf(settled, proposal)[proposal];

const recordEnactmentResult = (state: FoundedCharter, proposal: string, settled: EnactmentResult): FoundedCharter => ({
  ...state,
  settled: withBucket(state.settled, proposal, { ...bucketOf(state.settled, proposal), [proposal]: settled }),
});

/** Records the result of a proposal that creates no new revision. */
const settleProposal = (state: FoundedCharter, proposal: string, result?: Partial<EnactmentResult>): FoundedCharter =>
  recordEnactmentResult(state, proposal, { charterRevision: state.revision, ...result });

const recordChangeByProposal = (
  state: FoundedCharter,
  proposal: string,
  touched: TrackedPart,
  charterRevision: number,
): FoundedCharter =>
  recordEnactmentResult(markPartChanged(state, touched, charterRevision, proposal), proposal, { charterRevision });

const changeRules = (
  state: FoundedCharter,
  { data: { rules, proposal, charterRevision }, position }: Recorded<Extract<CharterEvent, { type: 'RulesChanged' }>>,
): FoundedCharter =>
  settingsChangedBy(rules, state.rules).reduce<FoundedCharter>(
    (changed, setting) => markPartChanged(changed, `setting ${setting}`, charterRevision, proposal),
    {
      ...recordChangeByProposal(state, proposal, 'rules', charterRevision),
      rules,
      ...(decisionsArePublic(rules) && !decisionsArePublic(state.rules) && { decisionsOpenedAt: position }),
    },
  );

const removeProtocol = (state: FoundedCharter, protocol: string): FoundedCharter => ({
  ...state,
  protocols: state.protocols.filter((one) => one.protocol !== protocol),
  suspensions: state.suspensions.filter((one) => one.protocol !== protocol),
});

const recordWhoDecided = (state: FoundedCharter, vote: ByCouncil & { readonly protocol: string }): FoundedCharter => ({
  ...state,
  lastDecidedBy: { ...state.lastDecidedBy, [`protocol ${vote.protocol}`]: bodyOf(vote) },
});

/** Takes a protocol's text out of force, because a vote has replaced or repealed it. */
function applyVoteOnProtocol(
  state: FoundedCharter,
  vote: Extract<CharterEvent, { type: 'ProtocolRepealed' }>['data'],
): FoundedCharter {
  const { protocol, proposal, charterRevision } = vote;
  const removed = recordWhoDecided(removeProtocol(state, protocol), vote);
  return recordChangeByProposal(removed, proposal, trackedPartOf(`protocol ${protocol}`, vote), charterRevision);
}

/** Works out when each clause came into force. An unchanged clause keeps its original date and revision. */
function findClauseStartDates(
  state: FoundedCharter,
  { data: { protocol, clauses, charterRevision }, time }: Recorded<Extract<CharterEvent, { type: 'ProtocolEnacted' }>>,
) {
  const before = findProtocolInForce(state, protocol);
  const previousClauses = new Set(before?.clauses.map(canonicalJson));
  const keepIfUnchanged = <V>(of: Readonly<Record<string, V>> | undefined, now: V): Readonly<Record<string, V>> =>
    Object.fromEntries(
      clauses.map((clause) => [
        clause.id,
        (previousClauses.has(canonicalJson(clause)) ? of?.[clause.id] : undefined) ?? now,
      ]),
    );
  return {
    clausesSince: keepIfUnchanged(before?.clausesSince, instantOf(time)),
    clausesFrom: keepIfUnchanged(before?.clausesFrom, charterRevision),
  };
}

function evolve(state: Charter, event: Recorded<CharterEvent>): Charter {
  if (event.type === 'CommunityFounded') {
    const { founderInvitations, ...founded } = event.data;
    return {
      status: 'forming',
      ...founded,
      openSeats: founderInvitations,
      founders: [],
      revision: 1,
      settled: emptyBuckets({}),
      resolutions: NO_RESOLUTIONS,
      protocols: [],
      suspensions: [],
      barriers: [],
      emergencies: [],
      moved: {},
      movers: {},
      lastDecidedBy: {},
    };
  }
  if (state.status === 'absent') return state;
  if (event.type === 'HoldOrdered' || event.type === 'HoldRepeated' || event.type === 'HoldLifted') {
    const held = { ...state, holds: applyHoldEvent(state.holds ?? [], event) };
    if (event.type !== 'HoldRepeated') return held;
    return settleProposal(held, event.data.proposal);
  }
  if (event.type === 'ResolutionAdopted' || event.type === 'ResolutionDone' || event.type === 'ResolutionReopened') {
    const resolved = { ...state, resolutions: applyResolutionEvent(state.resolutions, event) };
    return event.type === 'ResolutionAdopted' ? settleProposal(resolved, event.data.proposal) : resolved;
  }
  const decided = emergencyDecisionOf(event, state);
  const changed = applyCharterEvent(
    decided ? { ...state, emergencies: [...state.emergencies, decided] } : state,
    event,
  );
  return decided || isTemporaryEmergencyChange(state, event)
    ? { ...changed, moved: state.moved, movers: state.movers }
    : changed;
}

/**
 * True for three events that result from emergency decisions: a barrier is lifted temporarily, the barrier is restored
 * afterwards, or an emergency protocol ends.
 * These must not mark a part of the charter as changed. A proposal cannot be enacted if its part changed during the
 * vote, so a few people in an emergency session could otherwise force the whole council to vote again.
 */
const isTemporaryEmergencyChange = ({ emergencies }: FoundedCharter, event: CharterEvent): boolean =>
  (event.type === 'BarrierLifted' && event.data.until !== undefined) ||
  event.type === 'BarrierRestored' ||
  (event.type === 'ProtocolEnded' && emergencies.some(({ proposal }) => proposal === event.data.proposal));

function applyCharterEvent(
  state: FoundedCharter,
  event: Recorded<Exclude<CharterEvent, HoldEvent | ResolutionEvent>>,
): FoundedCharter {
  switch (event.type) {
    case 'FounderInvitationReplaced': {
      const { replaces, ...seat } = event.data;
      return { ...state, openSeats: state.openSeats.map((open) => (open.invitation === replaces ? seat : open)) };
    }
    case 'CharterAccepted': {
      const { person, invitation } = event.data;
      return {
        ...state,
        founders: [...state.founders, person],
        openSeats: state.openSeats.filter((seat) => seat.invitation !== invitation),
      };
    }
    case 'CommunityInForce':
      return { ...state, status: 'in-force' };
    case 'RulesChanged':
      return changeRules(state, event);
    case 'CharterTextChanged': {
      const { proposal, charterText, charterRevision } = event.data;
      return { ...recordChangeByProposal(state, proposal, 'text', charterRevision), charterText };
    }
    case 'CommunityRenamed': {
      const { proposal, name, charterRevision } = event.data;
      return { ...recordChangeByProposal(state, proposal, 'name', charterRevision), name };
    }
    case 'BarrierRaised':
    case 'BarrierLifted':
    case 'BarrierRestored':
    case 'BarrierEnded': {
      const { charterRevision } = event.data;
      const mover = 'proposal' in event.data ? event.data.proposal : undefined;
      const moved = markPartChanged(
        { ...state, barriers: applyBarrierEvent(state.barriers, event) },
        trackedPartOf(`barrier ${barrierIdOf(event)}`, 'proposal' in event.data ? event.data : {}),
        charterRevision,
        mover,
      );
      return mover === undefined ? moved : recordEnactmentResult(moved, mover, { charterRevision });
    }
    case 'EmergencyRatified': {
      const { proposal, decision, stands } = event.data;
      const kept = settleProposal({ ...state, ...applyRatification(state, decision, stands) }, proposal);
      const text = kept.protocols.find((one) => one.proposal === decision);
      // Once ratified, the protocol counts as an ordinary change, made at the revision that enacted it.
      return text
        ? {
            ...markPartChanged(kept, `protocol ${text.protocol}`, text.charterRevision, decision),
            revision: state.revision,
          }
        : kept;
    }
    case 'EmergencyAnnulled':
      return {
        ...state,
        emergencies: state.emergencies.filter((one) => one.proposal !== event.data.proposal),
        suspensions: applyClauseSuspensionEvent(state.suspensions, event),
      };
    case 'ProtocolEnacted':
    case 'ProtocolRepealed':
    case 'ProtocolEnded':
    case 'ClauseSuspended':
    case 'SuspensionRatified':
    case 'SuspensionEnded':
      return applyProtocolEvent(state, event);
    case 'MeasureRefused':
    case 'RallyMandated':
    case 'MeasureOrdered':
    case 'EnactmentRefused':
      return applyResultEvent(state, event);
    case 'CommunityFounded':
    case 'SunsetAnnounced':
      return state;
    default:
      return ignoreUnknown(state, event);
  }
}

/** Applies the events that enact or end a protocol, or suspend one of its clauses. */
function applyProtocolEvent(state: FoundedCharter, event: Recorded<CharterEvent>): FoundedCharter {
  switch (event.type) {
    case 'ProtocolEnacted': {
      const { protocol, title, prose, clauses, proposal, charterRevision, until, council } = event.data;
      const enacted = {
        protocol,
        title,
        proseHash: contentHash(prose),
        clauses,
        proposal,
        charterRevision,
        since: event.position,
        ...findClauseStartDates(state, event),
        ...defined({ until, council }),
      };
      const moved = applyVoteOnProtocol(state, event.data);
      return { ...moved, protocols: [...moved.protocols, enacted] };
    }
    case 'ProtocolRepealed':
      return applyVoteOnProtocol(state, event.data);
    case 'ProtocolEnded': {
      const { protocol, charterRevision } = event.data;
      const part = trackedPartOf(`protocol ${protocol}`, findProtocolInForce(state, protocol) ?? {});
      return markPartChanged(removeProtocol(state, protocol), part, charterRevision);
    }
    case 'ClauseSuspended':
      return { ...state, suspensions: applyClauseSuspensionEvent(state.suspensions, event) };
    case 'SuspensionRatified': {
      const extended = { ...state, suspensions: applyClauseSuspensionEvent(state.suspensions, event) };
      // A new text from the council would end the suspension that the members have just extended.
      return settleProposal(recordWhoDecided(extended, event.data), event.data.proposal);
    }
    case 'SuspensionEnded':
      return findProtocolInForce(state, event.data.protocol)?.charterRevision === event.data.charterRevision
        ? { ...state, suspensions: applyClauseSuspensionEvent(state.suspensions, event) }
        : state;
    default:
      return state;
  }
}

/** Applies the events that settle a proposal without changing the charter. */
function applyResultEvent(state: FoundedCharter, event: Recorded<CharterEvent>): FoundedCharter {
  switch (event.type) {
    case 'MeasureRefused': {
      const { proposal, cause, closes } = event.data;
      return settleProposal(closes ? recordWhoDecided(state, { protocol: closes }) : state, proposal, { cause });
    }
    case 'RallyMandated':
      return settleProposal(state, event.data.proposal);
    case 'MeasureOrdered': {
      const { proposal, order, orders } = event.data;
      return settleProposal(state, proposal, { ordered: order, ...(orders && { orders }) });
    }
    case 'EnactmentRefused': {
      const { proposal, touched, frozenAt, movedTo, reason, clauses, by } = event.data;
      const why = {
        ...(reason === 'Superseded' ? { superseded: true as const } : {}),
        ...(clauses ? { clauses } : {}),
        ...(by === undefined ? {} : { by }),
      };
      return recordEnactmentResult(state, proposal, { charterRevision: movedTo, refused: touched, frozenAt, ...why });
    }
    default:
      return state;
  }
}

export const charter: Fold<CharterEvent, Charter> = { name: 'charter', initial: { status: 'absent' }, evolve };
