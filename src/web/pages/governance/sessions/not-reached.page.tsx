// Offers a session the items that the last one did not reach.
import { isDecisionPublic } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { findMeetingObstacle } from '../council-table/table-vote.ts';
import type { RoomProps } from '../room/room.ts';
import { findVisibleProposal, type GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';
import { listItemsNotReached, readItemVotes } from '#governance/sessions/minutes/minutes.queries.ts';
import type { AllowedSessionActions } from '#governance/sessions/possible.ts';
import type { SessionRow, SessionTables } from '#governance/sessions/sessions.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly row: SessionRow;
  readonly tables: SessionTables;
  readonly governance: GovernanceTables;
  readonly room: RoomProps;
  readonly possible: AllowedSessionActions;
}

/** Any member takes over a subject. A proposal is offered to stewards, while it is still being discussed. */
export function NotReached({ visit, row, tables, governance, room, possible }: Props) {
  if (!possible.addItem || visit.isPast) return null;
  const { item: words } = visit.words.sessions;
  const at = `/sessions/${row.key}`;
  const label = (title: string) => [words.add, <span class="unseen">: {title}</span>];
  const readVotes = (last: string) => readItemVotes(governance, last, !findMeetingObstacle(visit, room.tables, last));
  // One tap must not publish what was written for a private meeting.
  const mayCopyFrom = (last: string) =>
    isDecisionPublic(visit.viewer, last) || !isDecisionPublic(visit.viewer, row.key);
  const offers = listItemsNotReached(tables, row, readVotes, mayCopyFrom).flatMap((item) => {
    if ('words' in item)
      return (
        <ListItem title={item.words}>
          <ActionButton action={`${at}/items`} values={{ words: item.words }} variant="secondary">
            {label(item.words)}
          </ActionButton>
        </ListItem>
      );
    const proposal = findVisibleProposal(governance, visit.viewer, item.proposal);
    if (proposal?.state !== 'deliberation' || !possible.revise) return [];
    return (
      <ListItem title={proposal.title}>
        <ButtonLink variant="secondary" href={`${at}/agenda/revision?proposal=${proposal.key}`}>
          {label(proposal.title)}
        </ButtonLink>
      </ListItem>
    );
  });
  return offers.length === 0 ? null : (
    <Section title={words.notReached} class="no-print">
      <List>{offers}</List>
    </Section>
  );
}
