// Objections to a roll before it is fixed. The roll is opened for inspection, members report who is missing or not
// entitled, and two stewards decide. Each proposal has one stream of objections.
import {
  accept,
  after,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  msOf,
  refuse,
  type Act,
  type Decision,
  type Duration,
  type Event,
  type Instant,
  type Recorded,
  type Rejection,
  type Fold,
} from '#kernel';
import {
  communityRejections,
  holdsRole,
  isInForce,
  isMember,
  type Charter,
  type Membership,
  rulesFor,
} from '#community';
import type { Encrypted } from '#runtime';
import {
  hasConflictOfInterest,
  mayProposerFreeze,
  type ExistingProposal,
  type Proposal,
} from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { RollCorrections } from '../proposal-state/on-roll.ts';
import { findSecondOpinion } from './second-opinion.ts';
import type { FindOnObjection, LayOpenRoll, ObjectToRoll } from './objection.commands.ts';

export const objectionsStream = (proposal: string): string => `objections-${proposal}`;

/** `missing`: the person should be on the roll. `not-entitled`: they should not be. */
export const OBJECTIONS = ['missing', 'not-entitled'] as const;
export type ObjectionKind = (typeof OBJECTIONS)[number];

export const OBJECTION_FINDINGS = ['upheld', 'rejected'] as const;
export type ObjectionFinding = (typeof OBJECTION_FINDINGS)[number];

interface OfObjection {
  readonly proposal: string;
  readonly objection: string;
}

export type ObjectionEvent =
  /**
   * `until` is the deadline for objections. Undecided objections block freezing the proposal until `decideBy`. `holds`
   * is when the inspection expires: if the proposal is not frozen by then, the roll must be opened again.
   */
  | Event<
      'RollLaidOpen',
      {
        readonly proposal: string;
        readonly by: string;
        readonly until: Instant;
        readonly decideBy: Instant;
        readonly holds: Instant;
      }
    >
  | Event<
      'ObjectionMade',
      OfObjection & {
        readonly by: string;
        readonly person: string;
        readonly says: ObjectionKind;
        readonly grounds: Encrypted;
      }
    >
  /** Older events have an unencrypted `reason` instead of `reasons`. */
  | Event<
      'ObjectionJudged',
      OfObjection & {
        readonly steward: string;
        readonly finding: ObjectionFinding;
        readonly reasons?: Encrypted;
        readonly reason?: string;
      }
    >
  | Event<
      'ObjectionSettled',
      OfObjection & {
        readonly person: string;
        readonly says: ObjectionKind;
        readonly finding: ObjectionFinding;
        readonly stewards: readonly [string, string];
      }
    >;

export const objectionEvents = describeEvents<ObjectionEvent>({
  RollLaidOpen: { wire: 'governance.roll-laid-open.v1', visibility: 'community' },
  ObjectionMade: { wire: 'governance.objection-made.v1', visibility: 'community' },
  ObjectionJudged: { wire: 'governance.objection-judged.v1', visibility: 'community' },
  ObjectionSettled: { wire: 'governance.objection-settled.v1', visibility: 'community' },
});

export const objectionRejections = defineRejections({
  NoObjections: [
    409,
    'the charter sets no period for objections to the roll',
    'You can call the vote without this step.',
  ],
  RollLiesOpen: [
    409,
    'the roll has already been opened for inspection',
    'Reopening it would wipe out the objections. Call the vote once they have been dealt with.',
  ],
  RollNotLaidOpen: [
    409,
    'the roll is not open for inspection',
    'The period has either not started or already ended. Ask a steward whether it will be opened.',
  ],
  ObjectionsOpen: [
    409,
    'objections to the roll can still be made, or have yet to be decided',
    'Wait until that is over before calling the vote.',
  ],
  ObjectedAlready: [
    409,
    'the same objection has already been made about this person',
    'Check the list of objections for the outcome.',
  ],
  TooManyObjections: [
    409,
    'the limit on objections to this roll has been reached',
    'It is 20 per member and 5,000 in total. Tell a steward about any other errors.',
  ],
  NoSuchObjection: [404, 'this objection could not be found', 'Check the link, or look for it in the list.'],
  ObjectionIsSettled: [
    409,
    'this objection has been decided, or you have already given the same answer',
    'It takes two stewards who agree. Reload to see where things stand.',
  ],
});

/**
 * The limit on objections to one roll. Each member also has a lower limit, so that nobody can use up this one, or get
 * many voters struck off with two stewards' help.
 */
const MAX_OBJECTIONS = 5_000;
const MAX_OBJECTIONS_PER_MEMBER = 20;

interface Objection {
  readonly objection: string;
  readonly by: string;
  readonly person: string;
  readonly says: ObjectionKind;
  readonly findings: Readonly<Record<string, ObjectionFinding>>;
  readonly settled?: ObjectionFinding;
}

export interface Objections {
  readonly laid?: {
    readonly time: number;
    readonly until: Instant;
    readonly decideBy: Instant;
    readonly holds: Instant;
  };
  readonly made: readonly Objection[];
}

function evolve(state: Objections, event: Recorded<ObjectionEvent>): Objections {
  if (event.type === 'RollLaidOpen') {
    const { until, decideBy, holds } = event.data;
    return { made: [], laid: { time: event.time, until, decideBy, holds } };
  }
  if (event.type === 'ObjectionMade') {
    const { objection, by, person, says } = event.data;
    return { ...state, made: [...state.made, { objection, by, person, says, findings: {} }] };
  }
  if (event.type !== 'ObjectionJudged' && event.type !== 'ObjectionSettled') return ignoreUnknown(state, event);
  const applyFinding = (one: Objection): Objection =>
    event.type === 'ObjectionJudged'
      ? { ...one, findings: { ...one.findings, [event.data.steward]: event.data.finding } }
      : { ...one, settled: event.data.finding };
  return {
    ...state,
    made: state.made.map((one) => (one.objection === event.data.objection ? applyFinding(one) : one)),
  };
}

export const objections: Fold<ObjectionEvent, Objections> = { name: 'objections', initial: { made: [] }, evolve };

/** Why the roll cannot be finalised at `now`; undefined if it can. */
export function whyCannotFixRoll({ laid, made }: Objections, now: Instant): Rejection | undefined {
  if (!laid || now >= laid.holds) return objectionRejections.RollNotLaidOpen();
  if (now < laid.until) return objectionRejections.ObjectionsOpen({ until: laid.until });
  const undecided = made.filter(({ settled }) => settled === undefined).length;
  return undecided > 0 && now < laid.decideBy
    ? objectionRejections.ObjectionsOpen({ undecided, until: laid.decideBy })
    : undefined;
}

/**
 * How long the roll has been open for inspection, rounded up, plus one second. Members admitted within this time are
 * left off the roll, because nobody had the chance to object to them.
 */
export const timeSinceRollOpened = ({ laid }: Objections, now: Instant): Duration => ({
  seconds: laid ? Math.ceil((msOf(now) - laid.time) / 1_000) + 1 : 0,
});

/** The people whom upheld objections add to or strike from the roll; undefined if there are none. */
export function rollCorrectionsOf({ made }: Objections): RollCorrections | undefined {
  const subjectsOfUpheldObjections = (kind: ObjectionKind) =>
    made.flatMap(({ person, says, settled }) => (settled === 'upheld' && says === kind ? [person] : []));
  const added = subjectsOfUpheldObjections('missing');
  const struck = subjectsOfUpheldObjections('not-entitled');
  return added.length + struck.length > 0 ? { added, struck } : undefined;
}

interface Context {
  readonly proposal: Proposal;
  /** The representatives of the parties that the measure is about. */
  readonly representatives: readonly string[];
  readonly charter: Charter;
  readonly membership: Membership;
  /** Whether the service knows the person whom the objection is about. */
  readonly isKnown: boolean;
}

function withProposalInDeliberation(
  of: Proposal,
  decide: (present: ExistingProposal) => Decision<ObjectionEvent>,
): Decision<ObjectionEvent> {
  if (of.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
  return of.status === 'deliberation'
    ? decide(of)
    : refuse(proposalRejections.WrongPhase({ phase: of.status, needed: 'deliberation' }));
}

export const objectionDecider = decider<ObjectionEvent, Objections>()({
  ...objections,
  decide: {
    LayOpenRoll(
      _: LayOpenRoll,
      { laid },
      { proposal, charter, membership, actor, now }: Context & Act,
    ): Decision<ObjectionEvent> {
      return withProposalInDeliberation(proposal, (present) => {
        const { proposal: id } = present;
        if (
          !holdsRole(membership, 'steward') &&
          !(isMember(membership) && mayProposerFreeze(present, actor, now, charter))
        )
          return refuse(communityRejections.StewardRequired());
        const time = isInForce(charter) ? rulesFor(present.text, charter.rules).objections : undefined;
        if (!time || after(now, time) === now) return refuse(objectionRejections.NoObjections());
        if (laid && now < laid.holds) return refuse(objectionRejections.RollLiesOpen({ until: laid.holds }));
        const until = after(now, time);
        const decideBy = after(until, time);
        return accept({
          type: 'RollLaidOpen',
          data: { proposal: id, by: actor, until, decideBy, holds: after(decideBy, time) },
        });
      });
    },

    /** Members can object about anyone. Non-members known to the service can object only about themselves. */
    ObjectToRoll(
      { person, says, grounds }: ObjectToRoll,
      { laid, made },
      { proposal, membership, isKnown, actor, now, newId }: Context & Act,
    ): Decision<ObjectionEvent> {
      return withProposalInDeliberation(proposal, ({ proposal: id }) => {
        if (!isMember(membership) && actor !== person) return refuse(communityRejections.MembersOnly());
        if (!laid || now >= laid.until) return refuse(objectionRejections.RollNotLaidOpen());
        if (!isKnown) return refuse(communityRejections.PersonNotLinked());
        // Someone else may repeat a rejected objection, so that a badly argued one cannot block a good one.
        if (
          made.some(
            (one) => one.person === person && one.says === says && (one.settled !== 'rejected' || one.by === actor),
          )
        )
          return refuse(objectionRejections.ObjectedAlready());
        if (made.length >= MAX_OBJECTIONS)
          return refuse(objectionRejections.TooManyObjections({ most: MAX_OBJECTIONS }));
        const own = made.filter((one) => one.by === actor).length;
        if (own >= MAX_OBJECTIONS_PER_MEMBER)
          return refuse(objectionRejections.TooManyObjections({ most: MAX_OBJECTIONS_PER_MEMBER }));
        return accept({
          type: 'ObjectionMade',
          data: { proposal: id, objection: newId(), by: actor, person, says, grounds },
        });
      });
    },

    FindOnObjection(
      { objection: id, finding, reason }: FindOnObjection,
      { made },
      { proposal, representatives, membership, actor }: Context & Act,
    ): Decision<ObjectionEvent> {
      return withProposalInDeliberation(proposal, (present) => {
        if (!holdsRole(membership, 'steward')) return refuse(communityRejections.StewardRequired());
        const one = made.find(({ objection }) => objection === id);
        if (!one) return refuse(objectionRejections.NoSuchObjection());
        if ([one.by, one.person].includes(actor) || hasConflictOfInterest(present, actor, representatives))
          return refuse(proposalRejections.OwnCase());
        if (one.settled !== undefined || one.findings[actor] === finding)
          return refuse(objectionRejections.ObjectionIsSettled());
        const of = { proposal: present.proposal, objection: id };
        const judged: ObjectionEvent = {
          type: 'ObjectionJudged',
          data: { ...of, steward: actor, finding, reasons: reason },
        };
        const other = findSecondOpinion(one.findings, finding, actor);
        if (other === undefined) return accept(judged);
        return accept<ObjectionEvent>(judged, {
          type: 'ObjectionSettled',
          data: { ...of, person: one.person, says: one.says, finding, stewards: [other, actor] },
        });
      });
    },
  },
});
