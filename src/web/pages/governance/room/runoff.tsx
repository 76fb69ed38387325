// Offers the second round of an election that left seats empty.
import { hasLeft } from '#community';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { personsConcernedBy, type ChooseOne } from '#governance/proposal-state/measure.ts';
import { seatsOf } from '#governance/proposal-state/seats.ts';
import { NO_RUNOFF, planRunoff } from '#governance/room/runoff.ts';
import { isSitting } from './room.ts';
import type { VoteProps } from './vote.tsx';

/** The second round that could be started now. */
export function findRunoff({ visit, tables, row }: VoteProps): ChooseOne | undefined {
  const meeting = tables.sessions.session.get(row.room ?? '');
  const current = tables.governance.proposal.require(row.key);
  if (!meeting || !visit.viewer.member || !isSitting({ visit, tables, meeting })) return undefined;
  const runoff = tables.governance.runoff.get(row.key) ?? NO_RUNOFF;
  const planned = planRunoff(current, runoff, (person) => hasLeft(visit.people, person));
  return planned instanceof Error ? undefined : planned;
}

export const describeRunoff = ({ visit }: Pick<VoteProps, 'visit'>, runoff: ChooseOne): string =>
  visit.words.room.runoff({
    seats: seatsOf(runoff),
    names: visit.say.list(personsConcernedBy(runoff).map((person) => visit.name(person))),
  });

export function RunoffOffer(props: VoteProps) {
  const { visit, row } = props;
  const { room: words } = visit.words;
  const runoff = findRunoff(props);
  if (!runoff) return null;
  const isSteward = visit.actsAs('steward');
  return (
    <div class="no-print">
      <p>
        {describeRunoff(props, runoff)} {!isSteward && words.bySteward}
      </p>
      <div class="acts">
        {isSteward && <ButtonLink href={`/proposals/${row.key}/runoff`}>{words.runAgain.title}</ButtonLink>}
        {personsConcernedBy(runoff).includes(visit.viewer.person ?? '') && (
          <a href={`/proposals/${row.key}/candidacy/withdrawal`}>{words.standDown.title}</a>
        )}
      </div>
    </div>
  );
}
