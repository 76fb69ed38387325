// Offers to withdraw a mistyped motion, and to move a withdrawn one again.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { resolutionsEndedBy } from '#governance/proposal-state/measure.ts';
import { startingPointPath } from '../proposals/proposing/starts.tsx';
import { findAnnouncement } from '#governance/room/room.queries.ts';
import { withdrawableUntil } from '#governance/room/withdrawal.ts';
import { isReaderPresent, isSitting } from './room.ts';
import { Countdown, type VoteProps } from './vote.tsx';
import { isForCouncil } from '#community';

export function WithdrawalOffer({ visit, tables, row }: VoteProps) {
  const { mistyped, withdraw } = visit.words.room;
  const isOwnBallot = row.state === 'voting' && row.proposer === visit.viewer.person && !visit.isPast;
  const meeting =
    isOwnBallot && (row.rule?.ofAllMembers || isForCouncil(row)) && tables.sessions.session.get(row.room ?? '');
  if (!meeting || row.opensAt === null || findAnnouncement(tables, meeting, row) !== 'floor') return null;
  const until = withdrawableUntil(row.opensAt);
  if (visit.now >= until) return null;
  return (
    <p>
      {mistyped}: <Countdown visit={visit} until={until} />.{' '}
      <a href={`/proposals/${row.key}/room-vote/withdrawal`}>{withdraw.title}</a>
    </p>
  );
}

/** A resolution starts from its words, or from the page of the one that it ends. Any other kind has its own form. */
function pathToMoveAgain(meeting: string, { key, kind, measure }: VoteProps['row']): string {
  if (kind !== 'resolution') return startingPointPath(kind);
  const [ended] = resolutionsEndedBy(measure);
  return ended === undefined ? `/sessions/${meeting}/motions?again=${key}` : `/proposals/${ended}`;
}

export function MoveAgainOffer({ visit, tables, row }: VoteProps) {
  const meeting = row.state === 'withdrawn' && tables.sessions.session.get(row.room ?? '');
  if (!meeting || !isSitting({ visit, tables, meeting }) || !isReaderPresent({ visit, tables, meeting })) return null;
  return (
    <p class="no-print">
      <ButtonLink variant="secondary" href={pathToMoveAgain(meeting.key, row)}>
        {visit.words.room.motion.again}
      </ButtonLink>
    </p>
  );
}
