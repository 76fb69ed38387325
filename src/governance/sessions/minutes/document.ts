// Builds a session's minutes from its events. Every copy of them is a rendering of this one value.
import { defined, type Recorded } from '#kernel';
import { proxyScope, type DelegationEvent } from '../../delegation/delegation.ts';
import { personsConcernedBy } from '../../proposal-state/measure.ts';
import type { ProposalEvent } from '../../proposal-state/proposal.events.ts';
import {
  listPresent,
  listPresentByOwnWord,
  listPresentByRecords,
  type TableVoteEvent,
} from '../../proposal-state/table-vote.ts';
import {
  APOLOGY_EVENTS,
  evolveAttendee,
  PRESENCE_EVENTS,
  INITIAL_ATTENDEE,
  type Attendee,
  type AttendeeEvent,
} from './attendee.ts';
import type { MinutesEvent } from './minutes.events.ts';
import { listUncountedRecords, type UncountedRecord } from './records.ts';
import { approvingOf, type Approving } from './shortfall.ts';
import {
  isOfDispute,
  listDisputeSteps,
  listNameChanges,
  type DisputeStep,
  type MinutedDisputeEvent,
  type NameChange,
  type NameEvent,
} from './since.ts';
import {
  evolveText,
  itemsInMinutes,
  NO_TEXT,
  titlePositionOf,
  type MinutesText,
  type Signed,
  type Stamp,
  type TextEvent,
} from './text.ts';
import { listTurns, type Turn } from './turns.ts';
import { listResults, listVotes, wasPublic, wordingAt, type MinutedVote, type Wording } from './votes.ts';

export type SourceEvent = Recorded<
  TextEvent | AttendeeEvent | ProposalEvent | TableVoteEvent | MinutedDisputeEvent | NameEvent | DelegationEvent
>;

export interface Objection extends Signed {
  readonly objection: string;
  /** Unset if it is to the minutes as a whole. */
  readonly agreement?: string | undefined;
  /** Encrypted. */
  readonly statement: string;
  readonly withdrawn?: Stamp;
}

/** What became of an agreement. */
interface AgreementOutcome extends Stamp {
  /** The agreement that replaced it. Without one, it was marked as done. */
  readonly replacement?: { readonly session: string; readonly agreement: string; readonly text: string };
  readonly agreement: string;
}

/** `isWithheld` is set if the reader may not know what came of the item. */
type ProposalTitle = Omit<Wording, 'prose'> & { readonly isPublic: boolean; readonly isWithheld?: boolean };

export interface Minutes {
  readonly text: MinutesText;
  /** The proposals' titles at the session, by the id of their item. */
  readonly titles: Readonly<Record<string, ProposalTitle>>;
  readonly present: readonly string[];
  readonly excused: readonly string[];
  /** The absent members whose proxy, `to`, was present. */
  readonly proxies: readonly { readonly person: string; readonly to: string }[];
  /** The earlier minutes that this session approved. */
  readonly approvedHere: readonly (Approving & Pick<MinutesText, 'session' | 'title'>)[];
  /** `title` is that of the approving session, if the reader may see it. */
  readonly approval?: Approving & Signed & { readonly approvedIn: string; readonly title: string | undefined };
  readonly votes: readonly MinutedVote[];
  readonly uncounted: readonly UncountedRecord[];
  readonly objections: readonly Objection[];
  readonly agreementOutcomes: readonly AgreementOutcome[];
  /** Late arrivals and early departures. */
  readonly turns: readonly Turn[];
  readonly disputes: readonly DisputeStep[];
  readonly nameChanges: readonly NameChange[];
}

const ATTENDEE_EVENTS = [...PRESENCE_EVENTS, ...APOLOGY_EVENTS, 'AttendanceCorrected'];

const isOfAttendee = (event: SourceEvent): event is Recorded<AttendeeEvent> => ATTENDEE_EVENTS.includes(event.type);

const eventsOfSession = (events: readonly SourceEvent[], session: string) =>
  events.filter(({ data }) => !('proposal' in data) && 'session' in data && data.session === session) as Recorded<
    TextEvent | AttendeeEvent
  >[];

export const foldText = (events: readonly SourceEvent[], session: string): MinutesText =>
  eventsOfSession(events, session).reduce((text, event) => evolveText(text, event as Recorded<TextEvent>), NO_TEXT);

function listAttendees(events: readonly SourceEvent[], { session, opened }: MinutesText, upTo = Infinity) {
  const attendees = new Map<string, Attendee>();
  for (const event of eventsOfSession(events, session).filter(isOfAttendee)) {
    if (event.position > upTo) break;
    const { person } = event.data;
    const wasOpened = opened !== undefined && opened.position < event.position;
    attendees.set(person, evolveAttendee(attendees.get(person) ?? INITIAL_ATTENDEE, event, wasOpened));
  }
  return [...attendees].map(([person, attendee]) => ({ person, ...attendee }));
}

/** The proxies as they stood when the session ended. */
function listProxies(events: readonly SourceEvent[], session: string, present: readonly string[]): Minutes['proxies'] {
  const holders = new Map<string, string>();
  for (const { type, data } of events) {
    if (type === 'DelegationGiven' && data.scope === proxyScope(session)) holders.set(data.person, data.to);
    if (type === 'DelegationRevoked' && data.scope === proxyScope(session)) holders.delete(data.person);
  }
  const isThere = new Set(present);
  return [...holders].flatMap(([person, to]) => (isThere.has(to) && !isThere.has(person) ? { person, to } : []));
}

function describeApproving(events: readonly SourceEvent[], earlier: MinutesText, later: MinutesText): Approving {
  const attendees = listAttendees(events, later, earlier.approved?.position);
  const checkedIn = attendees.filter(({ hasCheckedIn }) => hasCheckedIn).length;
  return approvingOf(earlier, later, { checkedIn, listed: attendees.filter(({ isListed }) => isListed).length });
}

const eventsOfType = <T extends MinutesEvent['type']>(events: readonly SourceEvent[], type: T) =>
  events.filter((event): event is Recorded<Extract<MinutesEvent, { type: T }>> => event.type === type);

function listObjections(own: readonly SourceEvent[]): Objection[] {
  const withdrawals = new Map(
    eventsOfType(own, 'MinutesObjectionWithdrawn').map(({ position, time, data }) => [
      data.objection,
      { position, time },
    ]),
  );
  return eventsOfType(own, 'MinutesObjectedTo').map(
    ({ position, time, data: { objection, by, agreement, statement } }) => ({
      position,
      time,
      objection,
      by,
      agreement,
      statement,
      ...defined({ withdrawn: withdrawals.get(objection) }),
    }),
  );
}

/** An agreement is replaced when the first minutes that replace it are approved. */
function listAgreementOutcomes(events: readonly SourceEvent[], text: MinutesText): AgreementOutcome[] {
  const ticks = eventsOfType(eventsOfSession(events, text.session), 'AgreementTicked');
  const replacements = eventsOfType(events, 'MinutesApproved').flatMap(({ position, time, data }) =>
    foldText(events, data.session)
      .agreements.filter(({ isStruck }) => !isStruck)
      .map(({ agreement, terms }) => ({
        position,
        time,
        agreement: terms.replaces,
        replacement: { session: data.session, agreement, text: terms.text },
      })),
  );
  return text.agreements.flatMap(({ agreement, isStruck }) => {
    if (isStruck) return [];
    const tick = ticks.findLast(({ data }) => data.agreement === agreement);
    // A task that passes to another member is to do again.
    const isDone =
      tick?.data.done &&
      !text.changes.some(
        ({ subject, position, before, after }) =>
          subject === agreement && position > tick.position && before?.who !== after?.who,
      );
    const replacement = replacements.find((one) => one.agreement === agreement);
    return [
      ...(isDone ? [{ agreement, position: tick.position, time: tick.time }] : []),
      ...(replacement ? [{ ...replacement, agreement }] : []),
    ];
  });
}

function describeProposals(events: readonly SourceEvent[], text: MinutesText) {
  const ofProposals = events.filter(
    (event): event is Recorded<ProposalEvent | TableVoteEvent> => 'proposal' in event.data && !isOfDispute(event),
  );
  const histories = Map.groupBy(ofProposals, ({ data }) => data.proposal);
  const items = itemsInMinutes(text).filter((item) => 'proposal' in item);
  const titles = items.flatMap((item) => {
    const history = histories.get(item.proposal) ?? [];
    const freezes = history.filter(({ type }) => type === 'ProposalFrozen').map(({ position }) => position);
    const position = titlePositionOf(text, item, freezes) ?? Infinity;
    const wording = wordingAt(text, history, position);
    const isPublic = !wording?.isAccusation && wasPublic(history, position, text.approved?.position ?? Infinity);
    if (!wording) return [];
    const { prose: _, ...titled } = wording;
    return [[item.id, { ...titled, isPublic }] as const];
  });
  const onAgenda = new Set(items.map(({ proposal }) => proposal));
  const votes = [...histories].flatMap(([id, history]) => listVotes(text, id, history, onAgenda.has(id)));
  const uncounted = text.edition < 4 ? [] : [...histories.values()].flatMap((one) => listUncountedRecords(text, one));
  return { titles: Object.fromEntries(titles), votes, uncounted };
}

/**
 * Returns undefined if the session has no minutes.
 * @param events those that `createSourceReader` chooses, in log order
 */
export function buildMinutes(events: readonly SourceEvent[], session: string): Minutes | undefined {
  const text = foldText(events, session);
  if (text.began === undefined) return undefined;
  const attendees = listAttendees(events, text);
  const approvedHere = eventsOfType(events, 'MinutesApproved')
    .filter(({ data }) => data.approvedIn === session)
    .map(({ data }) => foldText(events, data.session))
    .map((earlier) => ({
      session: earlier.session,
      title: earlier.title,
      ...describeApproving(events, earlier, text),
    }));
  const later = text.approved && foldText(events, text.approved.approvedIn);
  const { titles, votes, uncounted } = describeProposals(events, text);
  const listed = attendees.filter(({ isListed }) => isListed).map(({ person }) => person);
  const tables = [...votes, ...uncounted].flatMap(({ table }) => table ?? []);
  const byRecords = text.edition < 4 ? tables.flatMap(listPresent) : listPresentByRecords(tables);
  const atTable = text.edition < 6 ? byRecords : [...byRecords, ...listPresentByOwnWord(tables)];
  const present = [...new Set([...listed, ...atTable])];
  const turns = listTurns(eventsOfSession(events, session).filter(isOfAttendee), text, votes);
  return {
    text,
    present,
    excused: attendees
      .filter(({ isListed, apologisedFor }) => apologisedFor === text.beginsAt && !isListed)
      .filter(({ person }) => !atTable.includes(person))
      .map(({ person }) => person),
    proxies: listProxies(events, session, present),
    approvedHere,
    ...(later && { approval: { ...text.approved, title: later.title, ...describeApproving(events, text, later) } }),
    titles,
    votes,
    uncounted,
    objections: listObjections(eventsOfSession(events, session)),
    agreementOutcomes: listAgreementOutcomes(events, text),
    turns: turns.filter(({ person }) => present.includes(person)),
    disputes: listDisputeSteps(events),
    nameChanges: listNameChanges(events),
  };
}

/** The people whose names the minutes show to a member. */
export function listPeopleNamed(minutes: Minutes): Set<string> {
  const { text, present, excused, proxies, titles, votes, uncounted, objections } = minutes;
  const { called, opened, closed, entered, approved, writers, agreements, changes } = text;
  const signed = [called, opened, closed, entered, approved, ...objections.filter(({ withdrawn }) => !withdrawn)];
  const terms = [...agreements.map((one) => one.terms), ...changes.flatMap(({ before, after }) => [before, after])];
  const wordings = [...Object.values(titles), ...votes.map(({ wording }) => wording)];
  return new Set([
    ...present,
    ...excused,
    ...proxies.map(({ person }) => person),
    ...writers,
    ...signed.flatMap((one) => one?.by ?? []),
    ...terms.flatMap((one) => one?.who ?? []),
    ...changes.flatMap(({ of, subject }) => (of === 'attendance' ? subject : [])),
    ...wordings.flatMap(({ measure }) => personsConcernedBy(measure)),
    ...votes.flatMap(listResults).flatMap(({ certificate }) => certificate.hands?.tellers ?? []),
    ...[...votes, ...uncounted].flatMap(({ table }) =>
      table ? [table.recordedBy, ...table.votes.map(({ person }) => person)] : [],
    ),
  ]);
}
