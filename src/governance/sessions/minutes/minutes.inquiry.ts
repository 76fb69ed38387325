// Reads from the log the events that a session's minutes are built from.
import { isForCouncil } from '#community';
import type { Event, Recorded } from '#kernel';
import { readStreamEvents, type Inquiry, type WholeLog } from '#runtime';
import { proxyScope, type DelegationEvent } from '../../delegation/delegation.ts';
import { disputesStream } from '../../disputes/dispute.events.ts';
import type { ProposalEvent } from '../../proposal-state/proposal.events.ts';
import { proposalStream } from '../../proposal-state/proposal.ts';
import type { TableVoteEvent } from '../../proposal-state/table-vote.ts';
import { SESSIONS_STREAM, type SessionEvent } from '../session.events.ts';
import { APOLOGY_EVENTS, PRESENCE_EVENTS, type AttendeeEvent } from './attendee.ts';
import { buildMinutes, foldText, listPeopleNamed, type Minutes, type SourceEvent } from './document.ts';
import { minutesStream, type MinutesEvent } from './minutes.events.ts';
import { isOfDispute, NAME_EVENTS, type NameEvent } from './since.ts';
import { spanOf, type MinutesText, type TextEvent } from './text.ts';
import { concernsMinutes } from './votes.ts';

/** What says when and under which title another session was held, and whether its minutes are approved. */
const OUTLINE: readonly TextEvent['type'][] = [
  'SessionConvened',
  'PastSessionEntered',
  'SessionMoved',
  'SessionTitleCorrected',
  'SessionOpened',
  'MinutesApproved',
];

const WORDING: readonly TextEvent['type'][] = ['AgreementRecorded', 'AgreementCorrected', 'AgreementStruck'];

const outlineOf = (events: readonly Recorded<TextEvent>[]) => events.filter(({ type }) => OUTLINE.includes(type));

const inLogOrder = <E extends Recorded>(events: readonly E[]): E[] =>
  [...new Map(events.map((event) => [event.position, event])).values()].toSorted((a, b) => a.position - b.position);

/** A vote at the council's table can be recorded until the minutes are approved. */
const listRecordedAtTable = (log: WholeLog, text: MinutesText): string[] =>
  isForCouncil(text)
    ? [
        ...log.events<TableVoteEvent>(['CouncilVoteRecorded'], text.began ?? 0, text.approved?.position ?? Infinity),
      ].flatMap(({ data }) => ('session' in data && data.session === text.session ? data.proposal : []))
    : [];

/** When a session can have approved other minutes. A councillor can confirm that after the close. */
const approvingSpanOf = (text: MinutesText): readonly [from: number, to: number] =>
  isForCouncil(text) ? [spanOf(text)[0], text.approved?.position ?? Infinity] : spanOf(text);

/** Returns a function that chooses a session's events. What all sessions need is read only once. */
export function createSourceReader(log: WholeLog): (session: string) => SourceEvent[] {
  // Earlier versions wrote notes to this stream too.
  const bySession = Map.groupBy(readStreamEvents<SessionEvent>(log, SESSIONS_STREAM), ({ data }) => data.session);
  const between = <E extends Event>(types: readonly E['type'][], from: number, to: number) => [
    ...log.events<E>(types, from, to),
  ];
  let replacing: Recorded<MinutesEvent>[] | undefined;
  let renamings: Recorded<NameEvent>[] | undefined;

  const readOwn = (session: string): Recorded<TextEvent>[] =>
    inLogOrder([...(bySession.get(session) ?? []), ...readStreamEvents<MinutesEvent>(log, minutesStream(session))]);

  const readAttendance = (types: readonly AttendeeEvent['type'][], { session, called }: MinutesText, upTo: number) =>
    called ? between<AttendeeEvent>(types, called.position, upTo).filter(({ data }) => data.session === session) : [];

  function readProxies({ session, called, closed }: MinutesText): SourceEvent[] {
    const [from, to] = [called?.position ?? 0, closed?.position ?? Infinity];
    const changes = called ? between<DelegationEvent>(['DelegationGiven', 'DelegationRevoked'], from, to) : [];
    return changes.filter(({ data }) => data.scope === proxyScope(session));
  }

  function readApproving(text: MinutesText): SourceEvent[] {
    const { approved } = text;
    if (!approved) return [];
    const later = readOwn(approved.approvedIn).filter(({ position }) => position < approved.position);
    return [
      ...outlineOf(later),
      ...later.filter(({ type }) => type === 'AttendanceCorrected' && isForCouncil(text) && text.edition >= 4),
      ...readAttendance(PRESENCE_EVENTS, foldText(later, approved.approvedIn), approved.position),
    ];
  }

  const readApprovedHere = (text: MinutesText): SourceEvent[] =>
    between<MinutesEvent>(['MinutesApproved'], ...approvingSpanOf(text)).flatMap(({ data }) =>
      'approvedIn' in data && data.approvedIn === text.session ? outlineOf(readOwn(data.session)) : [],
    );

  function readProposals(text: MinutesText): SourceEvent[] {
    // A vote in the room need not be on the agenda, and may end after the session.
    const decided = between<ProposalEvent>(['ProposalCertified', 'ProposalFrozen'], ...spanOf(text))
      .filter(({ type, data }) => type !== 'ProposalFrozen' || data.room === text.session)
      .map(({ data }) => data.proposal);
    const listed = text.items.flatMap((item) => ('proposal' in item ? item.proposal : []));
    const ids = new Set([...listed, ...decided, ...listRecordedAtTable(log, text)]);
    return [...ids].flatMap((id) => readStreamEvents<ProposalEvent>(log, proposalStream(id)).filter(concernsMinutes));
  }

  /** The later agreements that have ever named one of these as the one that they replace. */
  function readReplacing({ agreements }: MinutesText): SourceEvent[] {
    if (agreements.length === 0) return [];
    replacing ??= between<MinutesEvent>(['AgreementRecorded', 'AgreementCorrected'], 0, Infinity).filter(
      ({ data }) => 'replaces' in data,
    );
    return replacing.flatMap(({ data }) => {
      if (!('replaces' in data) || !agreements.some(({ agreement }) => agreement === data.replaces)) return [];
      return readOwn(data.session).filter(({ type, data: other }) =>
        'agreement' in other
          ? WORDING.includes(type) && other.agreement === data.agreement
          : type === 'MinutesApproved',
      );
    });
  }

  /** What became of the disputes about the votes in these minutes, once the session had begun. */
  const readDisputes = ({ text, votes }: Minutes): SourceEvent[] =>
    votes
      .flatMap(({ proposal }) => readStreamEvents(log, disputesStream(proposal)).filter(isOfDispute))
      .filter(({ position }) => position > spanOf(text)[0]);

  function readNameChanges(minutes: Minutes): SourceEvent[] {
    const [, end] = spanOf(minutes.text);
    const named = listPeopleNamed(minutes);
    renamings ??= between<NameEvent>(NAME_EVENTS, 0, Infinity);
    return renamings.filter(({ position, data }) => position > end && named.has(data.person));
  }

  return (session) => {
    const own = readOwn(session);
    const text = foldText(own, session);
    if (text.began === undefined) return [];
    const sources = inLogOrder([
      ...own,
      ...readAttendance([...PRESENCE_EVENTS, ...APOLOGY_EVENTS], text, text.closed?.position ?? Infinity),
      ...readProxies(text),
      ...readApproving(text),
      ...readApprovedHere(text),
      ...readProposals(text),
      ...readReplacing(text),
    ]);
    const minutes = buildMinutes(sources, session);
    return minutes ? inLogOrder([...sources, ...readDisputes(minutes), ...readNameChanges(minutes)]) : [];
  };
}

/** Builds the minutes of those of the sessions that have any. */
export const minutesInquiry: Inquiry<{ readonly sessions: readonly string[] }, Minutes[]> = {
  name: 'minutes',
  answer(log, { sessions }) {
    const readSources = createSourceReader(log);
    return sessions.flatMap((session) => buildMinutes(readSources(session), session) ?? []);
  },
};
