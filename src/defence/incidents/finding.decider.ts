// Deciders for an incident that was closed as an accident or a false alarm: agreeing with that, and reopening it.
import { holdsRole, isMember, type Membership } from '#community';
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import type { AgreeWithFinding, ReopenIncident } from './incident.commands.ts';
import type { IncidentEvent } from './incident.events.ts';
import { incidentFold, OFFICER_ROLES, type Incident, type KnownIncident, type MadeFinding } from './incident.ts';
import { incidentRejections } from './rejections.ts';

type Context = Act & { readonly membership: Membership; readonly parts: readonly KnownIncident[] };

/** The members who reported sabotage or raised the alarm. A device is never among them. */
const listReporters = (all: readonly KnownIncident[]): string[] =>
  all.flatMap(({ reporters, raisingMembers }) => [...reporters, ...raisingMembers]);

/** Whoever made the finding could be the suspect, and could have added a report in order to agree with it. */
function listReportersToAsk(all: readonly KnownIncident[], { by }: MadeFinding): string[] {
  const ofSabotage = all.flatMap(({ reporters }) => reporters).filter((person) => person !== by);
  return ofSabotage.length > 0 ? ofSabotage : listReporters(all).filter((person) => person !== by);
}

export const isOfficer = (membership: Membership): boolean => OFFICER_ROLES.some((role) => holdsRole(membership, role));

/** @param reporters those whose agreement counts, although they are no officer */
export const mayAgree = (
  person: string,
  asOfficer: boolean,
  { by, agreedBy }: Pick<MadeFinding, 'by' | 'agreedBy'>,
  reporters: readonly string[],
): boolean => person !== by && !agreedBy.includes(person) && (asOfficer || reporters.includes(person));

const toAgreements = (all: readonly KnownIncident[], by: string, isFinal: boolean): IncidentEvent[] =>
  all.map(({ incident }) => ({ type: 'IncidentFindingAgreed', data: { incident, by, isFinal } }));

/** A member who alone has reported sabotage agrees by making the finding herself. An officer never does it alone. */
export function agreeAsReporter(all: readonly KnownIncident[], { actor, membership }: Context): IncidentEvent[] {
  const hasReported = all.some(({ reporters }) => reporters.includes(actor));
  const isAlone = listReporters(all).every((person) => person === actor);
  return hasReported && isAlone && !isOfficer(membership) ? toAgreements(all, actor, true) : [];
}

/** Runs `decide` with the incident and its parts, if it has a finding. */
function withFinding(
  state: Incident,
  { membership, parts }: Context,
  decide: (all: readonly KnownIncident[], finding: MadeFinding) => Decision<IncidentEvent>,
): Decision<IncidentEvent> {
  if (!isMember(membership) || state.status === 'absent') return refuse(incidentRejections.NoSuchIncident());
  if (!state.finding || state.partOf !== undefined) return refuse(incidentRejections.NoSuchFinding());
  return decide([state, ...parts], state.finding);
}

export const findingDecider = decider<IncidentEvent, Incident>()({
  ...incidentFold,
  decide: {
    AgreeWithFinding: (_: AgreeWithFinding, state: Incident, context: Context) =>
      withFinding(state, context, (all, finding) => {
        const { actor, membership } = context;
        if (finding.isAgreed || finding.agreedBy.includes(actor)) return refuse(incidentRejections.AgreedAlready());
        const asOfficer = isOfficer(membership);
        const reporters = listReportersToAsk(all, finding);
        if (!mayAgree(actor, asOfficer, finding, reporters)) return refuse(incidentRejections.MayNotAgreeWithFinding());
        const isLastReporter = reporters.every((person) => person === actor || finding.agreedBy.includes(person));
        return accept(...toAgreements(all, actor, asOfficer || isLastReporter));
      }),

    ReopenIncident: (_: ReopenIncident, state: Incident, context: Context) =>
      withFinding(state, context, (all) => {
        const { actor: by, membership } = context;
        if (!holdsRole(membership, 'steward') && !listReporters(all).includes(by))
          return refuse(incidentRejections.MayNotReopenIncident());
        return accept(
          ...all.map(({ incident }): IncidentEvent => ({ type: 'IncidentReopened', data: { incident, by } })),
        );
      }),
  },
});
