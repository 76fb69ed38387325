// Rules for minutes. The chair and the secretary can correct them until a later session approves them, but never their
// votes. Nothing here changes a protocol, a role or the charter.
import {
  accept,
  boundsOfDay,
  contentHash,
  dayOf,
  decider,
  defined,
  instantOf,
  msOf,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Fold,
  type Instant,
  type Rejection,
} from '#kernel';
import {
  communityRejections,
  holdsRole,
  isInForce,
  isMember,
  type Charter,
  type Membership,
  councilFlagOf,
  hasCouncil,
  isForCouncil,
} from '#community';
import { councilRejections } from '../../proposal-state/council.ts';
import { sessionRejections } from '../rejections.ts';
import { isRejection, isSecretaryOf, mayChair } from '../session.ts';
import type { SessionRow } from '../sessions.queries.ts';
import type {
  ApproveMinutes,
  CorrectAgreement,
  CorrectAttendance,
  EnterPastSession,
  NoteItem,
  RecordAgreement,
  StrikeAgreement,
  TickAgreement,
} from './minutes.commands.ts';
import { LATEST_EDITION, type AgreementTerms, type MinutesEvent } from './minutes.events.ts';
import { approvesMinutesOf, type AgreementRow, type MinutesRow } from './minutes.queries.ts';
import { termsOf } from './minutes.rows.ts';
import { minutesRejections } from './rejections.ts';
import { listShortfalls, type Approving } from './shortfall.ts';
import type { MinutesItem } from './text.ts';

export const MAX_AGREEMENTS = 100;

export interface MinutesContext extends Act {
  readonly charter: Charter;
  readonly membership: Membership;
  readonly session?:
    | Pick<
        SessionRow,
        'state' | 'kind' | 'title' | 'agenda' | 'beginsAt' | 'series' | 'followedBy' | 'secretary' | 'council'
      >
    | undefined;
  /** The agenda, and what was taken off it. */
  readonly items?: readonly MinutesItem[] | undefined;
  /** Unset until the session is opened. */
  readonly minutes?: MinutesRow | undefined;
  /** The agreement that the command is about, if these minutes have it. */
  readonly agreement?: AgreementRow | undefined;
  /** The agreement that the command would replace. */
  readonly replaced?: AgreementRow | undefined;
  /** Whether the person whom the command names is a member. */
  readonly isMemberNamed?: boolean;
  /** The person whose attendance is corrected. */
  readonly attendee?: { readonly isListed: boolean; readonly wasMember: boolean } | undefined;
  /** The actor's objections to these minutes that still stand. */
  readonly ownObjections?: readonly { readonly key: string; readonly agreement: string | null }[];
  /** The session that would approve the minutes. At a council's, having attended counts as being present. */
  readonly later?:
    | (Pick<SessionRow, 'kind' | 'beginsAt' | 'council'> & {
        readonly canApprove: boolean;
        readonly isPresent: boolean;
      })
    | undefined;
  /** The ids of the proposals on which this session has recorded a vote of the council. */
  readonly recorded?: readonly string[] | undefined;
  /** Those who recorded the council's votes at this session. */
  readonly recorders?: readonly string[];
  readonly approving?: Approving | undefined;
  /** Whether a council's record of this session waits to be confirmed. Approval would end it. */
  readonly hasWaitingRecord?: boolean;
}

interface Editable {
  readonly session: NonNullable<MinutesContext['session']>;
  readonly minutes: MinutesRow;
}

export function mayWrite(session: Editable['session'], context: MinutesContext): boolean {
  const { charter, membership, onBehalfOf } = context;
  if (!isInForce(charter) || onBehalfOf !== undefined) return false;
  return mayChair(session.kind, charter, membership) || isSecretaryOf(session, context);
}

/** Runs `decide` if the actor may write in these minutes now; otherwise refuses. */
function withEditableMinutes(
  context: MinutesContext,
  decide: (found: Editable) => Decision<MinutesEvent>,
): Decision<MinutesEvent> {
  const { session, minutes } = context;
  if (!session || (!minutes && session.state !== 'convened')) return refuse(sessionRejections.NoSuchSession());
  if (!mayWrite(session, context)) return refuse(sessionRejections.MayNotConvene());
  if (!minutes) return refuse(sessionRejections.SessionNotOpen());
  return minutes.state === 'approved' ? refuse(minutesRejections.MinutesAreApproved()) : decide({ session, minutes });
}

/** A correction may keep a member who has since left, or an agreement that was since replaced. */
function checkTerms(
  { text, who, due, replaces }: RecordAgreement | CorrectAgreement,
  beginsAt: Instant,
  { agreement: before, replaced, isMemberNamed, charter }: MinutesContext,
): AgreementTerms | Rejection {
  if (due && isInForce(charter) && due < dayOf(msOf(beginsAt), charter.timeZone))
    return minutesRejections.DueBeforeSession();
  if (who !== undefined && who !== before?.who && !isMemberNamed) return minutesRejections.DoerIsNoMember();
  const isReplaceable = replaced && replaced.agreedAt < beginsAt && replaced.state !== 'replaced';
  if (replaces && replaces.agreement !== before?.replaces && !isReplaceable)
    return minutesRejections.NotAnEarlierAgreement();
  return { text, ...defined({ who, due, replaces: replaces?.agreement }) };
}

/** By its id, an item is found even if a colleague has just taken it off the agenda, so that no note is lost. */
function findNamedItem({ item: number, itemId }: Pick<NoteItem, 'item' | 'itemId'>, { items = [] }: MinutesContext) {
  const agenda = items.filter(({ isTakenOff }) => !isTakenOff);
  const found = itemId === undefined ? agenda[(number ?? 0) - 1] : items.find(({ id }) => id === itemId);
  if (!found) return sessionRejections.NoSuchItem({ items: agenda.length });
  const { id } = found;
  return 'words' in found
    ? { words: found.words, ...defined({ by: found.by }), id }
    : { proposal: found.proposal, textRevision: found.textRevision, id };
}

/** The position of a stream's last event. */
export const lastPosition: Fold<Event, number> = {
  name: 'last-position',
  initial: 0,
  evolve: (_, { position }) => position,
};

export const minutesDecider = decider<MinutesEvent, number>()({
  ...lastPosition,
  name: 'minutes',
  decide: {
    /** Votes reach the minutes automatically. For an item that was only discussed, this note is the only record. */
    NoteItem(command: NoteItem, _, context: MinutesContext): Decision<MinutesEvent> {
      const { session, note } = command;
      return withEditableMinutes(context, () => {
        const item = findNamedItem(command, context);
        return isRejection(item)
          ? refuse(item)
          : accept({ type: 'ItemNoted', data: { session, by: context.actor, item, note } });
      });
    },

    RecordAgreement(command: RecordAgreement, _, context: MinutesContext): Decision<MinutesEvent> {
      return withEditableMinutes(context, ({ session: { beginsAt, council }, minutes }) => {
        const item = (command.itemId ?? command.item) === undefined ? undefined : findNamedItem(command, context);
        if (item && isRejection(item)) return refuse(item);
        if (minutes.agreements.length >= MAX_AGREEMENTS) return refuse(minutesRejections.TooManyAgreements());
        const terms = checkTerms(command, beginsAt, context);
        if (isRejection(terms)) return refuse(terms);
        const { decision = null } = command;
        if (decision !== null && !context.recorded?.includes(decision))
          return refuse(minutesRejections.NoSuchRecordedVote());
        const recorded = {
          session: command.session,
          agreement: context.newId(),
          by: context.actor,
          ...(council && { decision }),
        };
        return accept({ type: 'AgreementRecorded', data: { ...recorded, ...terms, ...defined({ item }) } });
      });
    },

    CorrectAgreement(command: CorrectAgreement, _, context: MinutesContext): Decision<MinutesEvent> {
      const { session, agreement } = command;
      return withEditableMinutes(context, ({ session: { beginsAt } }) => {
        if (!context.agreement) return refuse(minutesRejections.NoSuchAgreement());
        const terms = checkTerms(command, beginsAt, context);
        if (isRejection(terms)) return refuse(terms);
        if (contentHash(terms) === contentHash(termsOf(context.agreement)))
          return refuse(minutesRejections.AgreementUnchanged());
        return accept({ type: 'AgreementCorrected', data: { session, agreement, by: context.actor, ...terms } });
      });
    },

    StrikeAgreement({ session, agreement }: StrikeAgreement, _, context: MinutesContext): Decision<MinutesEvent> {
      return withEditableMinutes(context, () =>
        context.agreement
          ? accept({ type: 'AgreementStruck', data: { session, agreement, by: context.actor } })
          : refuse(minutesRejections.NoSuchAgreement()),
      );
    },

    CorrectAttendance(command: CorrectAttendance, _, context: MinutesContext): Decision<MinutesEvent> {
      const { session, person, present } = command;
      return withEditableMinutes(context, () => {
        if (!context.attendee?.wasMember) return refuse(minutesRejections.WasNoMemberThen());
        if (context.attendee.isListed === present) return accept();
        return accept({ type: 'AttendanceCorrected', data: { session, by: context.actor, person, present } });
      });
    },

    /** A tick is not part of the minutes, so it is possible after their approval. Two people may tick at once. */
    TickAgreement({ session, agreement, done }: TickAgreement, _, context: MinutesContext): Decision<MinutesEvent> {
      const { agreement: row, membership, actor, onBehalfOf } = context;
      if (!row) return refuse(minutesRejections.NoSuchAgreement());
      const isOwn = row.who === actor && isMember(membership);
      if (onBehalfOf !== undefined || !(isOwn || holdsRole(membership, 'steward')))
        return refuse(minutesRejections.NotYoursToTick());
      if (row.state !== 'to-do' && row.state !== 'done') return refuse(minutesRejections.NothingToTick());
      if (done === (row.state === 'done')) return accept();
      return accept({ type: 'AgreementTicked', data: { session, agreement, by: actor, done } });
    },

    EnterPastSession(command: EnterPastSession, _, context: MinutesContext): Decision<MinutesEvent> {
      const { heldOn, title, place, agreements = [] } = command;
      const { charter, membership, actor, now, newId, onBehalfOf } = context;
      if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
      if (onBehalfOf !== undefined || !mayChair('ordinary', charter, membership))
        return refuse(sessionRejections.MayNotConvene());
      if (heldOn > dayOf(msOf(now), charter.timeZone)) return refuse(minutesRejections.NotInThePast());
      if (isForCouncil(command) && !hasCouncil(charter.rules)) return refuse(councilRejections.NoCouncil());
      const beginsAt = instantOf(boundsOfDay(heldOn, charter.timeZone).start);
      const entered = { session: newId(), by: actor };
      return accept<MinutesEvent>(
        {
          type: 'PastSessionEntered',
          data: { ...entered, title, ...defined({ place }), heldOn, beginsAt, ...councilFlagOf(command) },
        },
        ...agreements.map(({ text }, index) => ({
          type: 'AgreementRecorded' as const,
          data: {
            ...entered,
            agreement: newId(`agreement ${index}`),
            text,
            withSession: true as const,
            ...(isForCouncil(command) && { decision: null }),
          },
        })),
      );
    },

    ApproveMinutes(command: ApproveMinutes, _, context: MinutesContext): Decision<MinutesEvent> {
      const { session, minutes, later, approving, charter, membership, actor, onBehalfOf } = context;
      if (!session || !minutes) return refuse(sessionRejections.NoSuchSession());
      if (minutes.state === 'approved') return refuse(minutesRejections.MinutesAreApproved());
      if (
        minutes.state === 'open' ||
        !later?.canApprove ||
        later.kind !== 'ordinary' ||
        later.beginsAt <= session.beginsAt
      )
        return refuse(minutesRejections.NotALaterSession());
      const rules = isInForce(charter) ? charter.rules : undefined;
      if (!approvesMinutesOf(later, session, rules) || (isForCouncil(later) && !holdsRole(membership, 'steward')))
        return refuse(minutesRejections.OtherBodysMinutes());
      if (!later.isPresent || !isMember(membership) || onBehalfOf !== undefined)
        return refuse(minutesRejections.NotAtSession());
      if ([...minutes.writers, ...(context.recorders ?? [])].includes(actor))
        return refuse(minutesRejections.WroteTheMinutes());
      const lacks = approving && isInForce(charter) ? listShortfalls(approving, charter.timeZone) : [];
      if (lacks.includes('same-day')) return refuse(minutesRejections.ApprovalOnSameDay());
      if (context.hasWaitingRecord) return refuse(minutesRejections.VoteStillWaits());
      if (lacks.includes('too-few')) return refuse(minutesRejections.TooFewToApprove());
      if (command.revision !== minutes.revision) return refuse(minutesRejections.MinutesChanged());
      return accept({
        type: 'MinutesApproved',
        data: { session: command.session, by: actor, approvedIn: command.approvedIn, edition: LATEST_EDITION },
      });
    },
  },
});
