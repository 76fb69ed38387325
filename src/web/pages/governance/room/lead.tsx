// What a meeting's page and Today lead with: the vote that is under way, or else the last result.
import { IncidentBanners, loadOpenIncidents } from '#web/pages/defence/incidents/open-incidents.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Shown } from '#web/pages.ts';
import type { ComponentChildren } from 'preact';
import { isForCouncil } from '#community';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { EnteredBallotsSection } from '../paper-votes/entering/entering.page.tsx';
import { dependsOnStewards } from '../paper-votes/entering/entering.ts';
import { proposalActionsFor } from '#governance/proposals/possible.ts';
import { hasVoted } from '#governance/protocol-status/awaiting.queries.ts';
import {
  isVotingOpen,
  type ProposalRow,
  mayReadProposal,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { HandsProgress } from '../show-of-hands/hands.page.tsx';
import { loadShowOfHands } from '../show-of-hands/hands.ts';
import { awaitsShowOfHands } from '#governance/show-of-hands/show-of-hands.queries.ts';
import { BallotForm } from '../voting/ballot.tsx';
import { wasAtSession } from '#governance/voting/presence.rows.ts';
import {
  awaitsVote,
  isUnderWay,
  listAnnounced,
  listRoomVotes,
  listVotingMeetings,
} from '#governance/room/room.queries.ts';
import {
  countPresent,
  describeRoomTerms,
  feedInRoom,
  followsTurnout,
  isRoomLive,
  readRoomTables,
  type RoomProps,
} from './room.ts';
import { RunoffOffer } from './runoff.tsx';
import { Result, splitMotion, Turnout, verdictOf, Wording, type VoteProps } from './vote.tsx';
import { MoveAgainOffer, WithdrawalOffer } from './withdrawal.tsx';
import { hasRoomVotes } from '#governance/room/notice.ts';

/** The log position at which a vote ended. A withdrawn vote never closed, so its row's last change counts. */
const endOf = ({ pollsClosedAt, since }: ProposalRow): number => pollsClosedAt ?? since;

/** Whether a withdrawn motion is no longer shown, because another has been moved since. */
const isOvertaken = ({ tables, meeting }: RoomProps, vote: ProposalRow): boolean =>
  vote.state === 'withdrawn' &&
  meeting.agenda.some((item) => {
    const row = 'proposal' in item && tables.governance.proposal.get(item.proposal);
    return row && awaitsVote(row) && row.since > vote.since;
  });

/** Picks the vote to show: the one in `?vote=`, else one that waits for the reader, else the latest. */
export function chooseLeadingVote(room: RoomProps, reader = ''): ProposalRow | undefined {
  const { visit, tables, meeting } = room;
  const votes = listRoomVotes(tables, meeting.key).filter((row) => mayReadProposal(visit.viewer, row));
  const underWay = votes.filter(isUnderWay);
  const awaited = underWay.find((row) => isVotingOpen(row) && !hasVoted(tables.governance, row, reader));
  const named = underWay.find(({ key }) => key === visit.query['vote']);
  const lastDecided = votes.toSorted((a, b) => endOf(a) - endOf(b)).at(-1);
  const isLastShown = meeting.state === 'open' && !visit.isPast && lastDecided && !isOvertaken(room, lastDecided);
  return named ?? awaited ?? underWay.at(-1) ?? (isLastShown ? lastDecided : undefined);
}

/** From this many people present, whole pages would keep the last phones waiting for seconds. */
const FULL_HALL = 100;

const isHallFull = ({ tables, row }: VoteProps): boolean => countPresent(tables, row.room ?? '') >= FULL_HALL;

function OpenVote(props: VoteProps) {
  const { visit, tables, row } = props;
  const { viewer, words } = visit;
  const isSteward = followsTurnout(visit);
  const isConcerned = isSteward || dependsOnStewards(visit, tables.governance, row, viewer.person ?? '');
  // Whoever has not checked in must get the meeting's page, which asks them to.
  const isPresent = wasAtSession(tables.governance, row.room ?? '', viewer.person ?? '', visit.position);
  const possible = proposalActionsFor(tables.governance, viewer, row, visit);
  return (
    <>
      {/* The two divs are always there. If the number of children changed, a live update would replace the ballot. */}
      <div>
        <WithdrawalOffer {...props} />
      </div>
      {possible.ballot?.castAt ? (
        <p>
          <b>{words.room.voted}</b> {possible.vote && <a href={`/proposals/${row.key}`}>{words.decisions.change}</a>}
        </p>
      ) : possible.ballot?.standing === 'not-on-council' ? (
        <p>
          {words.council.decides} <a href={`/proposals/${row.key}`}>{words.council.watch}</a>
        </p>
      ) : (
        !visit.isPast && (
          <BallotForm visit={visit} row={row} possible={possible}>
            {isHallFull(props) && !isSteward && isPresent && <input type="hidden" name="hall" value="full" />}
          </BallotForm>
        )
      )}

      <Turnout {...props} isFollowed={isSteward} />
      <div>{isConcerned && <EnteredBallotsSection visit={visit} tables={tables.governance} row={row} />}</div>
    </>
  );
}

async function renderProgress(props: VoteProps) {
  const { visit, row } = props;
  if (isVotingOpen(row)) return <OpenVote {...props} />;
  if (!awaitsShowOfHands(row)) return <p>{visit.words.room.counting}</p>;
  return (
    <div class="hands">
      <p>{describeRoomTerms(visit, row)}</p>
      <HandsProgress visit={visit} seen={await loadShowOfHands(visit, row)} />
    </div>
  );
}

export function Stage({ visit, row }: VoteProps) {
  const { open, byHands } = visit.words.room;
  if (isUnderWay(row))
    return (
      <p class="stage">{isForCouncil(row) ? visit.words.council.isVoting : row.meeting === null ? open : byHands}</p>
    );
  return <p class={row.outcome === 'passed' ? 'stage' : 'stage not-passed'}>{verdictOf(visit, row)}</p>;
}

async function renderLeadingVote(props: VoteProps) {
  const { visit, row } = props;
  const { heading, rest } = splitMotion(visit, row);
  return (
    <section class="in-room no-print" id={`vote-${row.key}`}>
      <Stage {...props} />
      <h2 class={heading === row.title ? undefined : 'long'}>
        <a href={visit.to(`/proposals/${row.key}`)}>{heading}</a>
      </h2>
      {isUnderWay(row)
        ? [<Wording {...props} prose={rest} />, await renderProgress(props)]
        : [<Result {...props} />, <RunoffOffer {...props} />, <MoveAgainOffer {...props} />]}
    </section>
  );
}

/** People in the room look at this part alone, so open alarms stand above the vote. Their div is always there. */
export async function renderAlarmsAndVote({ visit, tables, meeting }: RoomProps, row: ProposalRow | undefined) {
  const isInSession = !visit.isPast && (row !== undefined || meeting.state === 'open');
  return (
    <>
      <div class="no-print">
        {isInSession && <IncidentBanners visit={visit} incidents={await loadOpenIncidents(visit)} />}
      </div>
      {row && (await renderLeadingVote({ visit, tables, row }))}
    </>
  );
}

/** The ballot alone, for a phone in a full hall that asks for it. */
export async function renderLeadOnly(room: RoomProps, row: ProposalRow | undefined): Promise<Shown | undefined> {
  const { visit, tables } = room;
  if (!visit.takesLead || !row || !isVotingOpen(row) || !isHallFull({ visit, tables, row })) return undefined;
  const main = <div data-live="in-place">{await renderAlarmsAndVote(room, row)}</div>;
  return { title: '', isLeadOnly: true, main };
}

/** What a voter in a full hall gets instead of the meeting's page. The result and the next vote appear on it too. */
export async function renderAfterVoting(room: RoomProps, row: ProposalRow | undefined): Promise<Shown | undefined> {
  const { visit, tables, meeting } = room;
  const voted = tables.governance.proposal.get(visit.query['voted'] ?? '');
  if (!row || voted?.room !== meeting.key || visit.isPast || !mayReadProposal(visit.viewer, voted)) return undefined;
  const hasReceipt = voted.state !== 'withdrawn' && hasVoted(tables.governance, voted, visit.viewer.person ?? '');
  const main = (
    <div class="slim">
      <Headline>{meeting.title}</Headline>
      <div data-live="in-place">{await renderAlarmsAndVote(room, row)}</div>
      <p class="acts" data-live="in-place">
        <ButtonLink href={`/sessions/${meeting.key}`}>{visit.words.sessions.seeAgenda}</ButtonLink>
        {hasReceipt && (
          <a href={`/proposals/${voted.key}/receipt`}>
            {visit.words.decisions.fixedReceipt} ({voted.title})
          </a>
        )}
      </p>
    </div>
  );
  return { title: meeting.title, main, scripts: ['time-left'], follows: feedInRoom(visit) };
}

function Announced({ visit, tables, meeting }: RoomProps) {
  const rows = listAnnounced(tables, meeting);
  if (rows.length === 0) return null;
  return (
    <Section
      title={visit.words.room.toDecide({ title: meeting.title, when: visit.formatDayAndTime(meeting.beginsAt) })}
    >
      <List>
        {rows.map(({ key, title }) => (
          <ListItem title={title} href={`/proposals/${key}`} />
        ))}
      </List>
    </Section>
  );
}

export interface RoomOnToday {
  /** Whether the page must update by itself, because a vote may open at any moment. */
  readonly isLive: boolean;
  readonly lead?: ComponentChildren;
  /** The page of the proposal that it leads with. */
  readonly leadPath?: string;
  /** Set if the reader's phone is to get only the ballot for now. */
  readonly leadOnly?: Shown;
  /** What the coming meetings can decide. */
  readonly announced: readonly ComponentChildren[];
}

/** @param hasIncident an alarm stands above the ballot, so the page is then always sent whole */
export async function renderRoomOnToday(visit: Visit, hasIncident: boolean): Promise<RoomOnToday> {
  if (!hasRoomVotes(visit.community?.rules)) return { isLive: false, announced: [] };
  const tables = await readRoomTables(visit);
  const coming = listVotingMeetings(tables, visit.now);
  // A vote can still be open after its meeting has closed, so look for open votes first.
  const voting = tables.governance.proposal
    .list({ where: { state: 'voting' }, order: 'newest' })
    .rows.flatMap(({ room }) => tables.sessions.session.get(room ?? '') ?? []);
  const meeting = voting[0] ?? coming.find((one) => one.state === 'open') ?? coming[0];
  const leading = meeting && chooseLeadingVote({ visit, tables, meeting }, visit.viewer.person);
  const leadOnly = meeting && !hasIncident && (await renderLeadOnly({ visit, tables, meeting }, leading));
  if (leadOnly) return { isLive: true, leadOnly, announced: [] };
  return {
    ...(leading && isVotingOpen(leading) && { leadPath: `/proposals/${leading.key}` }),
    isLive: meeting !== undefined && isRoomLive({ visit, tables, meeting }, leading),
    lead: leading && (await renderAlarmsAndVote({ visit, tables, meeting }, leading)),
    announced: coming.map((one) => Announced({ visit, tables, meeting: one })).filter(Boolean),
  };
}
