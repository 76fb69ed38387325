// The section of a proposal's page that leads to an emergency meeting, if one could decide it.
import {
  emergencyObstaclesFor,
  emergencyRuleOf,
  isDecidableInEmergency,
  protocolStatusView,
  sessionKindsCallableBy,
  sessionsView,
  upcomingSessions,
  wasDecidedAt,
  type AgendaItem,
  type AllowedProposalActions,
  type GovernanceTables,
  type ProposalRow,
  type SessionRow,
} from '#governance';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { formatDuration } from '#web/kit/clause.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

const isCalledToDecide = (governance: GovernanceTables, session: SessionRow, row: ProposalRow): boolean =>
  session.kind === 'emergency' &&
  (session.agenda as readonly AgendaItem[]).some(
    (item) => 'proposal' in item && item.proposal === row.key && item.textRevision === row.textRevision,
  ) &&
  !wasDecidedAt(governance, session, row.key);

export const suitsEmergency = ({ community }: Visit, governance: GovernanceTables, row: ProposalRow): boolean =>
  ['submitted', 'deliberation'].includes(row.state) &&
  community !== undefined &&
  emergencyRuleOf(community) !== undefined &&
  isDecidableInEmergency(governance, row);

/** A steward who can admit the proposal is told in that form instead, before they open an ordinary vote. */
export async function renderEmergencyOffer(visit: Visit, row: ProposalRow, possible: AllowedProposalActions) {
  const { community, viewer, say, isPast } = visit;
  const { sessions: words, clauses } = visit.words;
  const { urgent } = words;
  const limits = community && emergencyRuleOf(community);
  if (!limits || isPast || !viewer.member || possible.admit) return null;
  const governance = await visit.read(protocolStatusView);
  if (!suitsEmergency(visit, governance, row)) return null;
  const sessions = await visit.read(sessionsView);
  const called = upcomingSessions(sessions).find((session) => isCalledToDecide(governance, session, row));
  if (called)
    return (
      <Section title={urgent.called}>
        <p>
          <a href={`/sessions/${called.key}`}>{called.title}</a>, {visit.formatDayAndTime(called.beginsAt)}
        </p>
      </Section>
    );
  const { by, until } = emergencyObstaclesFor(sessions, viewer.person ?? '', limits);
  if (by !== undefined) return null;
  const mayConvene = sessionKindsCallableBy(viewer, community.rules).includes('emergency');
  const conveners = limits.conveners.map((role) => clauses.roles[role]);
  return (
    <Section title={urgent.title}>
      <p>
        {urgent.means({ time: formatDuration(visit, limits.effect) })}{' '}
        {until !== undefined && until > visit.now && words.calling.until({ when: visit.formatDayAndTime(until) })}
      </p>
      {row.state === 'submitted' ? (
        <p>{urgent.admitFirst}</p>
      ) : mayConvene ? (
        <div class="acts">
          <ButtonLink variant="secondary" href={`/sessions/new?kind=emergency&proposal=${row.key}`}>
            {urgent.call}
          </ButtonLink>
        </div>
      ) : (
        <p>{words.calling.notYours.emergency({ roles: say.list(conveners, 'disjunction') })}</p>
      )}
    </Section>
  );
}
