// What an agenda says about an item: whether the meeting can decide it, who can start the vote, and how that went.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { expectedPrivacyOf } from '#governance/proposal-state/privacy.ts';
import { describeNextStewards, listNextStewards } from '../proposals/admitters.ts';
import { describeProposalStatus } from '../proposals/board.page.tsx';
import { RivalsNote } from '../proposals/rivals.tsx';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import type { AgendaItemOnPage } from '../sessions/agenda.ts';
import { isAhead } from '#governance/sessions/sessions.queries.ts';
import { wasAtSession } from '#governance/voting/presence.rows.ts';
import { announceBy, whyMeetingCannotVote, whyNotForTheRoom, checkBody } from '#governance/room/notice.ts';
import {
  awaitsVote,
  findAnnouncement,
  findRoomVote,
  findSecondRound,
  listAgendaProposals,
} from '#governance/room/room.queries.ts';
import { describeMajorityOfAll, isSitting, titleOfMotion, type RoomProps } from './room.ts';
import { RunoffOffer } from './runoff.tsx';
import { describeConsequence } from './vote.tsx';
import { WithdrawalOffer } from './withdrawal.tsx';
import { hasCouncil } from '#community';
import { toldOutcomeOf } from '#governance/proposal-state/certificate.ts';

type Props = RoomProps & { readonly row: ProposalRow };

/** Whether the meeting can decide a proposal that waits for its vote, and a sentence that says so. */
export function assessItem({ visit, tables, meeting, row }: Props): { isDecidable: boolean; text: string } {
  const { item: words } = visit.words.room;
  const deadline = announceBy(meeting, tables.rules);
  const announcement = findAnnouncement(tables, meeting, row);
  if (checkBody(row, meeting))
    return { isDecidable: false, text: visit.words.council.meeting.forDiscussion[row.decidedBy] };
  if (expectedPrivacyOf(row, tables.rules) === 'sealed') return { isDecidable: false, text: words.sealed };
  if (announcement === 'announced') return { isDecidable: true, text: words.announced };
  if (visit.now < deadline)
    return { isDecidable: true, text: words.admitBy({ when: visit.formatDayAndTime(deadline) }) };
  if (whyNotForTheRoom(row.measure, announcement)) return { isDecidable: false, text: words.undecidable };
  const isProposerPresent = wasAtSession(tables.governance, meeting.key, row.proposer, visit.position);
  if (announcement === 'floor' && meeting.state === 'open' && !isProposerPresent)
    return { isDecidable: false, text: words.noProposer };
  return { isDecidable: true, text: `${words[announcement]} ${describeMajorityOfAll(visit, row)}` };
}

/** Who can start the vote, for a reader who cannot. */
export const describeStarters = (visit: Visit, row: ProposalRow): string =>
  describeNextStewards(visit, row, visit.words.room.starters).join(' ');

export function VoteNowOffer(props: Props) {
  const { visit, tables, meeting, row } = props;
  const { isDecidable, text } = assessItem(props);
  // Until the deadline, it only says what a steward has yet to do.
  const isHint = row.state === 'submitted' && visit.now < announceBy(meeting, tables.rules);
  const isDue = isDecidable && isSitting(props) && visit.viewer.member;
  const mayStart = listNextStewards(visit, row).includes(visit.viewer.person ?? '');
  return (
    <>
      <p class={isHint ? 'soft no-print' : 'soft'}>
        {text} {isDue && !mayStart && <span class="no-print">{describeStarters(visit, row)}</span>}
      </p>
      {isDue && mayStart && (
        <p class="no-print">
          <ButtonLink href={`/proposals/${row.key}/room-vote`}>
            {visit.words.room.voteNow.title}
            <span class="unseen">: {row.title}</span>
          </ButtonLink>
        </p>
      )}
    </>
  );
}

function PlainItem({ visit, tables, meeting, item }: RoomProps & Pick<ItemProps, 'item'>) {
  const { plain, plainNow } = visit.words.room.item;
  const deadline = announceBy(meeting, tables.rules);
  if (visit.now >= deadline) return <p class="soft no-print">{plainNow}</p>;
  const query = new URLSearchParams({
    kind: 'resolution',
    title: titleOfMotion(item.words ?? ''),
    forItem: item.id,
    ...(hasCouncil(tables.rules) && { decidedBy: 'members' }),
  });
  const link = linkTo(visit.viewer.member && !visit.isPast ? `/proposals/new?${String(query)}` : undefined);
  return (
    <p class="soft no-print">
      <Phrase of={plain({ link, when: visit.formatDayAndTime(deadline) })} />
    </p>
  );
}

interface ItemProps extends RoomProps {
  readonly item: Pick<AgendaItemOnPage, 'id' | 'words' | 'proposal'>;
  /** The vote at the top of the page, which offers its second round there. */
  readonly leading: ProposalRow | undefined;
}

export function ItemInRoom({ item, leading, ...room }: ItemProps) {
  const row = item.proposal;
  const { visit, tables, meeting } = room;
  // A council records its votes under the items. A vote on phones starts from the proposal's page.
  const canVote = !meeting.council && !whyMeetingCannotVote(meeting, tables.rules, visit.now);
  if (!row) return canVote ? <PlainItem {...room} item={item} /> : null;
  const vote = findRoomVote(tables.governance, row);
  const consequence = vote?.room === meeting.key && describeConsequence(visit, tables.governance, vote);
  const second = findSecondRound(tables.governance, row.key);
  return (
    <>
      {consequence && (
        <p>
          {awaitsVote(row) && vote.certificate && visit.words.decisions.outcome[toldOutcomeOf(vote.certificate)]}{' '}
          {consequence}
        </p>
      )}
      {second && (
        <p>
          <a href={visit.to(`/proposals/${second.key}`)}>{second.title}</a>
          <span>{describeProposalStatus(visit, second, tables.governance)}</span>
        </p>
      )}
      {isAhead(meeting) && awaitsVote(row) && (
        <RivalsNote
          visit={visit}
          tables={tables.governance}
          row={row}
          besides={listAgendaProposals(tables.governance, meeting)}
        />
      )}
      {canVote && awaitsVote(row) && <VoteNowOffer {...room} row={row} />}
      {meeting.council && awaitsVote(row) && checkBody(row, meeting) && (
        <p class="soft">{visit.words.council.meeting.forDiscussion.members}</p>
      )}
      {row.room === meeting.key && row.key !== leading?.key && <RunoffOffer visit={visit} tables={tables} row={row} />}
      {/* After moving it, the proposer's phone shows this item, and not the top of the page. */}
      <WithdrawalOffer visit={visit} tables={tables} row={row} />
    </>
  );
}
