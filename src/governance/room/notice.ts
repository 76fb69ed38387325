// When a meeting may vote, and which of its proposals members were told of in time. Decisions and pages both ask here.
import { type Rules, hasCouncil, isForCouncil, type Decided, bodyOf, rulesFor } from '#community';
import { after, contentHash, instantOf, msOf, msOfDuration, type Instant, type Rejection } from '#kernel';
import {
  decisionClassOf,
  isElection,
  personsConcernedBy,
  sharedTermOf,
  type Measure,
} from '../proposal-state/measure.ts';
import { expectedPrivacyOf } from '../proposal-state/privacy.ts';
import { findRoomVotesStart, rulesInForce } from '../protocol-status/charter-changes.rows.ts';
import type { GovernanceTables, ProposalRow } from '../protocol-status/protocol-status.queries.ts';
import { sessionRejections } from '../sessions/rejections.ts';
import type { SessionRow, SessionTables } from '../sessions/sessions.queries.ts';
import { noticeOf } from '../sessions/notice-period.ts';
import { roomRejections } from './rejections.ts';
import { councilRejections } from '../proposal-state/council.ts';

/** How long after its announced beginning a meeting can start a vote. Nobody is to be outsat. */
const TIME_TO_VOTE = { hours: 4 };

export type Meeting = Pick<
  SessionRow,
  'key' | 'kind' | 'council' | 'state' | 'convenedAt' | 'movedAt' | 'beginsAt' | 'endsAt'
>;

/** The last moment to call or move the meeting, and to announce a proposal for it. */
export const announceBy = (meeting: Meeting, rules: Rules): Instant =>
  instantOf(msOf(meeting.beginsAt) - msOfDuration(noticeOf(rulesFor(meeting, rules))));

/** Why the meeting can start no vote from now on. Undefined if it can, once it is open. */
export function whyMeetingCannotVote(meeting: Meeting | undefined, rules: Rules, now: Instant): Rejection | undefined {
  if (!meeting || !['convened', 'open'].includes(meeting.state) || now >= meeting.endsAt)
    return sessionRejections.NoSuchSession();
  if (isForCouncil(meeting) && !hasCouncil(rules)) return councilRejections.NoCouncil();
  if (!rulesFor(meeting, rules).roomVotes || meeting.kind !== 'ordinary') return roomRejections.NoRoomVotes();
  if ((meeting.movedAt ?? meeting.convenedAt) > announceBy(meeting, rules)) return roomRejections.CalledTooLate();
  return now > after(meeting.beginsAt, TIME_TO_VOTE) ? roomRejections.TimeToVoteOver() : undefined;
}

export const whyMeetingCannotVoteNow = (meeting: Meeting | undefined, rules: Rules, now: Instant) =>
  whyMeetingCannotVote(meeting, rules, now) ??
  (meeting?.state === 'open' ? undefined : sessionRejections.SessionNotOpen());

/** `amended`: it was announced, but its text has changed since. `floor`: it was not announced. */
export type Announcement = 'announced' | 'amended' | 'floor';

/** Since when a proposal has been on a meeting's agenda without a break. Undefined if it is not on it. */
export const findListingTime = ({ item }: SessionTables, session: string, proposal: string): Instant | undefined =>
  item.get(`${session}/${proposal}`)?.listedAt;

/** The admitted text that members could read at a moment. */
function findTextAdmittedAt({ proposal }: GovernanceTables, row: ProposalRow, moment: Instant) {
  let then: ProposalRow | undefined = row;
  while (then && then.standsSince > moment) then = proposal.getAt(row.key, then.since - 1);
  return then?.shown === 'community' ? undefined : then;
}

function hasOnlyGainedCandidates(before: ProposalRow, now: ProposalRow, rules: Rules): boolean {
  if (!isElection(before.measure) || !isElection(now.measure) || !sharedTermOf(now.measure)) return false;
  const { options: earlier, ...earlierTerms } = before.measure;
  const { options, ...terms } = now.measure;
  const restOf = (row: ProposalRow) => [row.title, row.prose, row.topic, row.requires, expectedPrivacyOf(row, rules)];
  // The form numbers the candidates anew, so their codes are left out.
  const candidacies = options.map((option) => contentHash({ ...option, option: '' }));
  return (
    contentHash([...restOf(before), earlierTerms]) === contentHash([...restOf(now), terms]) &&
    options.length > earlier.length &&
    earlier.every((option) => candidacies.includes(contentHash({ ...option, option: '' })))
  );
}

export function announcementOf(
  governance: GovernanceTables,
  row: ProposalRow,
  listedAt: Instant,
  deadline: Instant,
): Announcement {
  // Until the charter allowed it, nobody could know that the meeting would decide.
  const wasKnown =
    listedAt <= deadline && (isForCouncil(row) || (findRoomVotesStart(governance) ?? deadline) <= deadline);
  const announced = wasKnown ? findTextAdmittedAt(governance, row, deadline) : undefined;
  if (!announced) return 'floor';
  const isSame =
    announced.textRevision === row.textRevision || hasOnlyGainedCandidates(announced, row, rulesInForce(governance));
  return isSame ? 'announced' : 'amended';
}

/** The council starts no vote of the members, and the members none of the council. */
export const checkBody = (text: Decided, meeting: Decided): Rejection | undefined =>
  bodyOf(text) === bodyOf(meeting) ? undefined : councilRejections.ForTheOtherBody({ decidedBy: bodyOf(text) });

/** Whether any meeting can vote in the room. */
export const hasRoomVotes = (rules: Rules | undefined): boolean => rules?.roomVotes === true || hasCouncil(rules);

/** Why a meeting cannot decide a measure, even with the majority of all members. */
export function whyNotForTheRoom(measure: Measure, announcement: Announcement): Rejection | undefined {
  if (announcement === 'announced') return undefined;
  if (announcement === 'amended') return isElection(measure) ? roomRejections.ChoicesChanged() : undefined;
  const isPlain = !isElection(measure) && decisionClassOf(measure) === 'ordinary';
  return isPlain && personsConcernedBy(measure).length === 0 ? undefined : roomRejections.NotFromTheFloor();
}
