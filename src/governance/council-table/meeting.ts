// Which meetings' votes can be recorded and confirmed. Decisions and pages both ask here.
import { hasCouncil, isForCouncil, type Rules } from '#community';
import { after, type Instant, type Rejection } from '#kernel';
import { councilRejections } from '../proposal-state/council.ts';
import { tookPart, WITNESSES_NEEDED, type CouncillorVote } from '../proposal-state/table-vote.ts';
import type { MinutesRow } from '../sessions/minutes/minutes.queries.ts';
import { minutesRejections } from '../sessions/minutes/rejections.ts';
import { sessionRejections } from '../sessions/rejections.ts';
import type { SessionRow, SessionTables } from '../sessions/sessions.queries.ts';
import { tableRejections } from './rejections.ts';

const TIME_TO_RECORD = { days: 30 };

export interface TableMeeting {
  readonly session: SessionRow;
  /** Undefined until the meeting is opened, or entered afterwards. */
  readonly minutes: MinutesRow | undefined;
  /** The ids of its agenda's items, and of those taken off it. */
  readonly items: readonly string[];
}

export function readTableMeeting(tables: SessionTables, id: string): TableMeeting | undefined {
  const session = tables.session.get(id);
  const items = tables.text.get(id)?.text.items.map((item) => item.id) ?? [];
  return session && { session, minutes: tables.minutes.get(id), items };
}

const heldFrom = ({ openedAt, beginsAt }: SessionRow): Instant => openedAt ?? beginsAt;

/** When the meeting began at the earliest and at the latest. Of one that was entered afterwards, only the day is known. */
export const listTimesHeld = (session: SessionRow): readonly [Instant, Instant] => [
  heldFrom(session),
  after(heldFrom(session), session.enteredAt === null ? {} : { hours: 23, minutes: 58 }),
];

export function whyMeetingTakesNoRecord(
  meeting: TableMeeting | undefined,
  rules: Rules,
  now: Instant,
): Rejection | undefined {
  if (!meeting) return sessionRejections.NoSuchSession();
  const { session, minutes } = meeting;
  if (!isForCouncil(session)) return councilRejections.ForTheOtherBody({ decidedBy: 'council' });
  if (!hasCouncil(rules)) return councilRejections.NoCouncil();
  if (!minutes) return sessionRejections.SessionNotOpen();
  if (minutes.state === 'approved') return minutesRejections.MinutesAreApproved();
  return now < after(listTimesHeld(session)[1], TIME_TO_RECORD) ? undefined : tableRejections.MeetingTooLongAgo();
}

const areSamePeople = (some: readonly string[], others: readonly string[]): boolean =>
  some.toSorted().join() === others.toSorted().join();

/**
 * Otherwise two resignations would turn two of five into a majority.
 * @param then the council at each of `listTimesHeld`
 */
export function checkSameCouncil(
  [earliest = [], latest = earliest]: readonly (readonly string[])[],
  councillors: readonly string[],
): Rejection | undefined {
  const isSame = earliest.every((one) => councillors.includes(one)) && areSamePeople(latest, councillors);
  return isSame ? undefined : tableRejections.CouncilHasChanged();
}

export function checkMarks(votes: readonly CouncillorVote[], councillors: readonly string[]): Rejection | undefined {
  const marked = votes.map(({ person }) => person);
  if (!areSamePeople(marked, councillors)) return tableRejections.NotEveryCouncillor({ councillors });
  const takingPart = marked.filter((person) => tookPart({ votes }, person));
  return takingPart.length < WITNESSES_NEEDED ? tableRejections.TooFewTookPart() : undefined;
}
