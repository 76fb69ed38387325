// The section of a proposal's page that leads to an emergency meeting, if one could decide it.
import { articleFor } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { formatDuration } from '#web/kit/clause.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { admittersOf } from '../proposals/admitters.ts';
import type { AllowedProposalActions } from '#governance/proposals/possible.ts';
import type { GovernanceTables, ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import {
  emergencyObstaclesFor,
  isDecidableInEmergency,
  sessionKindsCallableBy,
  wasDecidedAt,
} from '#governance/sessions/possible.ts';
import { emergencyRuleOf } from '#governance/sessions/session.ts';
import { upcomingSessions, type SessionRow } from '#governance/sessions/sessions.queries.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';

export const suitsEmergency = ({ community }: Visit, governance: GovernanceTables, row: ProposalRow): boolean =>
  ['submitted', 'deliberation'].includes(row.state) &&
  community !== undefined &&
  emergencyRuleOf(community) !== undefined &&
  isDecidableInEmergency(governance, row);

/** Finds the proposal's emergency meetings. `called` has its present text on the agenda, and `missed` an earlier one. */
async function findMeetingsFor(visit: Visit, row: ProposalRow) {
  const governance = await visit.read(protocolStatusView);
  const revisionAt = ({ agenda }: SessionRow): number | undefined =>
    agenda.flatMap((item) => ('proposal' in item && item.proposal === row.key ? item.textRevision : []))[0];
  const meetings = suitsEmergency(visit, governance, row)
    ? upcomingSessions(await visit.read(sessionsView)).filter(
        (one) => one.kind === 'emergency' && revisionAt(one) !== undefined && !wasDecidedAt(governance, one, row.key),
      )
    : [];
  return {
    called: meetings.find((one) => revisionAt(one) === row.textRevision),
    missed: meetings.find((one) => revisionAt(one) !== row.textRevision),
  };
}

export const isCalledToDecide = async (visit: Visit, row: ProposalRow): Promise<boolean> =>
  (await findMeetingsFor(visit, row)).called !== undefined;

/** Warns the proposer that the emergency meeting cannot decide a text that is revised now. */
export async function renderRevisionWarning(visit: Visit, row: ProposalRow) {
  if (visit.isPast || visit.viewer.person !== row.proposer) return null;
  const { urgent } = visit.words.sessions;
  const { called } = await findMeetingsFor(visit, row);
  if (!called) return null;
  return (
    <Section class="yours" title={urgent.atStake}>
      <p>{urgent.changeCosts}</p>
    </Section>
  );
}

function describeNextStep(visit: Visit, row: ProposalRow): string {
  const { sessions, decisions } = visit.words;
  const names = admittersOf(visit, row).map((one) => visit.name(one));
  return names.length === 0
    ? sessions.urgent.admitFirst
    : decisions.proposing.urgent.ask({
        names: visit.say.list(names.toSorted(), 'disjunction'),
        button: sessions.urgent.admitForIt,
      });
}

/** Offers an emergency meeting. A steward who can admit the proposal gets the offer in the admission form instead. */
export async function renderEmergencyOffer(visit: Visit, row: ProposalRow, possible: AllowedProposalActions) {
  const { community, viewer, say, isPast } = visit;
  const { sessions: words, clauses } = visit.words;
  const { urgent } = words;
  const limits = community && emergencyRuleOf(community);
  if (!limits || isPast || !viewer.member || possible.admit) return null;
  const governance = await visit.read(protocolStatusView);
  if (!suitsEmergency(visit, governance, row)) return null;
  const { called, missed } = await findMeetingsFor(visit, row);
  const meeting = called ?? missed;
  if (meeting)
    return (
      <Section title={called ? urgent.called : urgent.changed}>
        <p>
          <a href={`/sessions/${meeting.key}`}>{meeting.title}</a>, {visit.formatDayAndTime(meeting.beginsAt)}
        </p>
        {!called && <p>{urgent.changedSince}</p>}
      </Section>
    );
  const { by, until } = emergencyObstaclesFor(await visit.read(sessionsView), viewer.person ?? '', limits);
  if (by !== undefined) return null;
  const mayConvene = sessionKindsCallableBy(viewer, community.rules).includes('emergency');
  const conveners = limits.conveners.map((role) => clauses.roles[role]);
  return (
    <Section title={urgent.title}>
      {row.state === 'submitted' && (
        <p>
          <b>{describeNextStep(visit, row)}</b>
        </p>
      )}
      <p>
        {urgent.means({ time: formatDuration(visit, limits.effect) })}{' '}
        {until !== undefined && until > visit.now && words.calling.until({ when: visit.formatDayAndTime(until) })}
      </p>
      {row.state === 'submitted' ? null : mayConvene ? (
        <div class="acts">
          <ButtonLink variant="secondary" href={`/sessions/new?kind=emergency&proposal=${row.key}`}>
            {urgent.call}
          </ButtonLink>
        </div>
      ) : (
        <p>
          {words.calling.notYours.emergency({
            article: articleFor(limits.conveners),
            roles: say.list(conveners, 'disjunction'),
          })}
        </p>
      )}
    </Section>
  );
}
