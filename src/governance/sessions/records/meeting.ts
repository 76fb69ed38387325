// Which meetings' votes can be recorded and confirmed. Decisions and pages both ask here.
import { hasCouncil, isForCouncil, listCouncillors, readCommunity, type CommunityTables, type Rules } from '#community';
import { after, type Instant, type Rejection } from '#kernel';
import { checkCouncilSize, councilRejections, isHandedToCouncil } from '../../proposal-state/council.ts';
import {
  areMajorityOf,
  listYes,
  TIME_TO_RECORD,
  tookPart,
  MIN_WITNESSES,
  type CouncillorVote,
} from '../../proposal-state/table-vote.ts';
import type { MinutesRow } from '../minutes/minutes.queries.ts';
import { minutesRejections } from '../minutes/rejections.ts';
import { sessionRejections } from '../rejections.ts';
import type { SessionRow, SessionTables } from '../sessions.queries.ts';
import { tableRejections } from './rejections.ts';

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

/** Who sat on the council at some time, and the rules that gave it its powers. */
export interface Council {
  readonly councillors: readonly string[];
  /** Undefined before the community was founded here. */
  readonly rules: Rules | undefined;
}

export const readCouncil = (people: CommunityTables, time: Instant): Council => ({
  councillors: listCouncillors(people, time).toSorted(),
  rules: readCommunity(people)?.rules,
});

/** For a meeting that was entered afterwards, that is the day's last council, or its first if people only left. */
export async function loadCouncilThatMet(
  session: SessionRow,
  councilAt: (time: Instant) => Promise<Council>,
): Promise<Council> {
  const [earliest, latest] = listTimesHeld(session);
  const [{ councillors }, last] = await Promise.all([councilAt(earliest), councilAt(latest)]);
  return last.councillors.every((one) => councillors.includes(one)) ? { ...last, councillors } : last;
}

/** @param kind the measure's kind. Without it, any powers will do. */
export function checkPowersThen({ rules }: Council, kind?: string): Rejection | undefined {
  const hadPowers = rules && (kind === undefined ? hasCouncil(rules) : isHandedToCouncil(kind, rules));
  return hadPowers ? undefined : tableRejections.NoPowersThen();
}

export const areSamePeople = (some: readonly string[], others: readonly string[]): boolean =>
  some.toSorted().join() === others.toSorted().join();

/** A changed council's Yes voters must be able to carry the vote today too, so inventing a meeting gains nothing. */
const checkOffices = (yes: readonly string[], met: readonly string[], today: readonly string[]) =>
  areSamePeople(met, today) || areMajorityOf(yes, today) ? undefined : tableRejections.CouncilHasChanged();

/** Why no vote of the council that met can be recorded today, whatever its marks. */
export const whyCouncilTakesNoRecord = (met: Council, today: readonly string[], kind?: string): Rejection | undefined =>
  checkPowersThen(met, kind) ??
  checkCouncilSize({ decidedBy: 'council' }, met.councillors) ??
  checkOffices(met.councillors, met.councillors, today);

/** Asked only when a record is made. Otherwise somebody who was outvoted could void it by resigning. */
export function checkMarks(
  votes: readonly CouncillorVote[],
  met: readonly string[],
  today: readonly string[],
): Rejection | undefined {
  const marked = votes.map(({ person }) => person);
  if (!areSamePeople(marked, met)) return tableRejections.NotEveryCouncillor({ councillors: met });
  const takingPart = marked.filter((person) => tookPart({ votes }, person));
  if (takingPart.length < MIN_WITNESSES) return tableRejections.TooFewTookPart();
  return checkOffices(listYes(votes), met, today);
}
