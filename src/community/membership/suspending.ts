// Decides suspensions. Two stewards can suspend a member for a limited time, on one of the grounds in `MISCONDUCT`.
// Randomly drawn judges hear any appeal. If they do not rule in time, the member is reinstated.
// A suspension cannot be used to win a vote. The member can still vote on every proposal that is frozen before the
// suspension becomes final.
import { hash } from 'node:crypto';
import {
  accept,
  after,
  decider,
  instantOf,
  msOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Instant,
  type Rejection,
} from '#kernel';
import type { Load } from '#runtime';
import { drawCandidates } from './sortition.ts';
import {
  remainingSuspensionAllowance,
  type Appeal,
  type AppealFinding,
  type MemberSuspension,
  type ReinstatementReason,
} from '../directory/member-suspension.ts';
import {
  holdsRole,
  isMember,
  membership,
  memberStream,
  type Membership,
  type MembershipEvent,
} from '../directory/membership.ts';
import type { Office } from '../charter/offices.ts';
import { officeDecider, officeStream } from '../directory/office.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';
import type {
  AppealDecision,
  ConfirmSuspension,
  DrawJudges,
  JudgeSuspension,
  LiftSuspension,
  MoveSuspension,
  SettleSuspension,
} from './standing.commands.ts';

interface SuspendingContext {
  /** The membership of the person who sends the command. */
  readonly officer: Membership;
  /** The roles that would have too few holders if this person were suspended. */
  readonly indispensable: readonly Office[];
  /** Ids of the people who could judge the appeal. */
  readonly candidates: readonly string[];
}

type Context = SuspendingContext & Act;

/** How long a second steward has to confirm a suspension. */
const TIME_TO_CONFIRM = { days: 3 };
export const TIME_TO_APPEAL = { days: 7 };
const TIME_TO_RULE = { days: 7 };
const JUDGES = 3;

/**
 * Stewards cannot suspend anyone whose role shares or oversees the stewards' power. Only a vote can remove such a
 * person.
 */
const IS_BY_VOTE_ONLY: Readonly<Record<Office, boolean>> = {
  steward: true,
  guardian: true,
  arbiter: true,
  auditor: true,
  keeper: false,
  chronicler: false,
};
export const BY_VOTE_ONLY = (Object.keys(IS_BY_VOTE_ONLY) as readonly Office[]).filter((role) => IS_BY_VOTE_ONLY[role]);

/**
 * Lists who could judge an appeal: the arbiters who are not involved in the suspension. If there are none, the stewards
 * who are not involved.
 */
export function loadJudgeCandidates({ suspension }: Membership, person: string, load: Load): string[] {
  const listImpartialHolders = (role: Office): string[] =>
    load(officeDecider, officeStream(role)).filter(
      (one) => one !== person && !suspension?.by.includes(one) && holdsRole(load(membership, memberStream(one)), role),
    );
  const arbiters = suspension ? listImpartialHolders('arbiter') : [];
  return arbiters.length > 0 || !suspension ? arbiters : listImpartialHolders('steward');
}

/**
 * The seed for drawing the judges. It is the SHA-256 of three lines: the person's id, the appeal's log position and its
 * time in ms. The appellant cannot choose any of these.
 */
const deriveJudgeDrawSeed = (person: string, { filed }: Appeal): string =>
  hash('sha256', [person, filed.position, filed.time].join('\n'), 'hex');

/**
 * Returns the suspension's end time: `until`, or the latest time allowed if that is undefined. Returns a rejection if
 * `until` is in the past or later than allowed.
 */
function resolveSuspensionEnd(state: Membership, until: Instant | undefined, now: Instant): Instant | Rejection {
  const latest = instantOf(msOf(now) + remainingSuspensionAllowance(state, now));
  const ends = until === undefined ? latest : instantOf(msOf(until));
  return ends > now && ends <= latest ? ends : rejections.SuspensionLimit({ latest });
}

/** Returns a rejection if this member cannot be suspended, whichever steward asks. */
function whyCannotSuspend(state: Membership, indispensable: readonly Office[]): Rejection | undefined {
  if (state.status === 'suspended') return rejections.SuspendedAlready();
  if (!isMember(state)) return rejections.NotAMember();
  const offices = BY_VOTE_ONLY.filter((role) => state.roles.includes(role));
  if (offices.length > 0) return rejections.RecalledByVoteOnly({ roles: offices });
  return indispensable.length > 0 ? rejections.RoleMinimum({ roles: indispensable }) : undefined;
}

const reinstatementEvent = (person: string, { roles }: Membership, because: ReinstatementReason): MembershipEvent => ({
  type: 'MemberReinstated',
  data: { person, roles, because },
});

/** Returns the judges' majority finding, or undefined while the remaining judges could still change the outcome. */
function findMajorityRuling({ judges = [], opinions }: Appeal): AppealFinding | undefined {
  const upheld = opinions.filter(({ finding }) => finding === 'upheld').length;
  const needed = Math.floor(judges.length / 2) + 1;
  if (upheld >= needed) return 'upheld';
  return opinions.length - upheld > judges.length - needed ? 'overturned' : undefined;
}

/**
 * Returns the event to record if one of the suspension's deadlines has passed: its end, the deadline to appeal, or the
 * deadline to rule.
 */
function eventForPassedDeadline(
  person: string,
  state: Membership,
  { until, appealUntil, appeal, confirmed }: MemberSuspension,
  now: Instant,
): MembershipEvent | undefined {
  if (now >= until) return reinstatementEvent(person, state, 'term-over');
  if (confirmed) return undefined;
  if (appeal) return now >= appeal.rulingUntil ? reinstatementEvent(person, state, 'no-ruling') : undefined;
  return now >= appealUntil ? { type: 'SuspensionConfirmed', data: { person, because: 'no-appeal' } } : undefined;
}

export const memberSuspensionDecider = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    MoveSuspension(
      { person, ground, reasons, until }: MoveSuspension,
      state,
      { officer, indispensable, actor, now }: Context,
    ): Decision<MembershipEvent> {
      if (!holdsRole(officer, 'steward')) return refuse(rejections.StewardRequired());
      const hindered = whyCannotSuspend(state, indispensable);
      if (hindered) return refuse(hindered);
      const ends = resolveSuspensionEnd(state, until, now);
      if (typeof ends !== 'string') return refuse(ends);
      return accept({
        type: 'SuspensionMoved',
        data: { person, by: actor, ground, reasons, until: ends, lapsesAt: after(now, TIME_TO_CONFIRM) },
      });
    },

    ConfirmSuspension(
      { person, motion: read }: ConfirmSuspension,
      state,
      { officer, indispensable, actor, now }: Context,
    ): Decision<MembershipEvent> {
      if (!holdsRole(officer, 'steward')) return refuse(rejections.StewardRequired());
      const hindered = whyCannotSuspend(state, indispensable);
      if (hindered) return refuse(hindered);
      const motion = state.motions?.find((one) => one.motion === read);
      if (!motion || now >= motion.lapsesAt) return refuse(rejections.NoSuspensionMoved());
      if (motion.by === actor) return refuse(rejections.AnotherSteward());
      const until = resolveSuspensionEnd(state, motion.until, now);
      if (typeof until !== 'string') return refuse(until);
      return accept({
        type: 'MemberSuspended',
        data: {
          person,
          roles: state.roles,
          by: [motion.by, actor],
          ground: motion.ground,
          until,
          appealUntil: after(now, TIME_TO_APPEAL),
        },
      });
    },

    LiftSuspension({ person }: LiftSuspension, state, { officer, actor }: Context): Decision<MembershipEvent> {
      if (!state.suspension) return refuse(rejections.NotSuspended());
      if (!holdsRole(officer, 'steward') || !state.suspension.by.includes(actor))
        return refuse(rejections.NotTheirSuspension());
      return accept(reinstatementEvent(person, state, 'lifted'));
    },

    /** Appeals against a refused application or a suspension, whichever applies. */
    AppealDecision(
      { statement }: AppealDecision,
      state,
      { actor, now, onBehalfOf }: Context,
    ): Decision<MembershipEvent> {
      if (onBehalfOf !== undefined) return refuse(rejections.PersonRequired());
      if (state.status === 'refused') {
        return state.refusal?.appealed
          ? refuse(rejections.AppealedBefore())
          : accept({ type: 'RefusalAppealed', data: { person: actor, statement } });
      }
      const { suspension } = state;
      if (suspension?.appeal) return refuse(rejections.AppealedBefore());
      if (!suspension || suspension.confirmed || now >= suspension.appealUntil)
        return refuse(rejections.NothingToAppeal());
      return accept({
        type: 'SuspensionAppealed',
        data: { person: actor, statement, rulingUntil: after(now, TIME_TO_RULE) },
      });
    },

    DrawJudges({ person }: DrawJudges, state, { candidates }: Context): Decision<MembershipEvent> {
      const appeal = state.suspension?.appeal;
      if (!appeal || appeal.judges) return refuse(rejections.NothingToAppeal());
      const seed = deriveJudgeDrawSeed(person, appeal);
      const sorted = candidates.toSorted();
      // Draw an odd number of judges, so that there is always a majority.
      const judges = drawCandidates(seed, sorted, sorted.length < JUDGES ? 1 : JUDGES);
      const drawn: MembershipEvent = { type: 'JudgesDrawn', data: { person, seed, candidates: sorted, judges } };
      return judges.length > 0 ? accept(drawn) : accept(drawn, reinstatementEvent(person, state, 'no-judge'));
    },

    JudgeSuspension(
      { person, finding, reasons }: JudgeSuspension,
      state,
      { officer, actor, now }: Context,
    ): Decision<MembershipEvent> {
      const appeal = state.suspension?.appeal;
      if (!appeal || state.suspension?.confirmed || now >= appeal.rulingUntil)
        return refuse(rejections.NothingToAppeal());
      if (!appeal.judges?.includes(actor) || !isMember(officer)) return refuse(rejections.NotAJudge());
      if (appeal.opinions.some(({ judge }) => judge === actor)) return refuse(rejections.JudgedAlready());
      const judged: MembershipEvent = { type: 'SuspensionJudged', data: { person, judge: actor, finding, reasons } };
      const ruling = findMajorityRuling({ ...appeal, opinions: [...appeal.opinions, { judge: actor, finding }] });
      if (ruling === undefined) return accept(judged);
      return accept(
        judged,
        ruling === 'upheld'
          ? { type: 'SuspensionConfirmed', data: { person, because: 'upheld' } }
          : reinstatementEvent(person, state, 'overturned'),
      );
    },

    SettleSuspension({ person }: SettleSuspension, state, { actor, now }: Context): Decision<MembershipEvent> {
      const due =
        state.suspension && actor === SYSTEM_ACTOR
          ? eventForPassedDeadline(person, state, state.suspension, now)
          : undefined;
      return due ? accept(due) : refuse(rejections.NotSuspended());
    },
  },
});
