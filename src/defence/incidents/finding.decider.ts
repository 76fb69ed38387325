// Deciders for an incident that was closed as an accident or a false alarm: agreeing with that, and reopening it.
import { holdsRole, isMember, type Membership } from '#community';
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import type { AgreeWithFinding, ReopenIncident } from './incident.commands.ts';
import type { IncidentEvent } from './incident.events.ts';
import { incidentFold, OFFICER_ROLES, type Incident, type KnownIncident, type MadeFinding } from './incident.ts';
import { incidentRejections } from './rejections.ts';

type Context = Act & { readonly membership: Membership; readonly parts: readonly KnownIncident[] };

/** The authors of the sabotage reports, or else the members who raised the alarm. A device is never among them. */
function listReporters(all: readonly KnownIncident[]): string[] {
  const reporters = all.flatMap((one) => one.reporters);
  return reporters.length > 0 ? reporters : all.flatMap((one) => one.raisingMembers);
}

/** Whoever made the finding could be the suspect, and could have raised the alarm in order to agree with it. */
const listReportersToAsk = (all: readonly KnownIncident[], { by }: MadeFinding): string[] =>
  listReporters(all).filter((person) => person !== by || all.some(({ reporters }) => reporters.includes(by)));

/** @param reporters those whose agreement counts, although they are no second officer */
export const mayAgree = (
  person: string,
  isOfficer: boolean,
  { by, agreedBy }: Pick<MadeFinding, 'by' | 'agreedBy'>,
  reporters: readonly string[],
): boolean => !agreedBy.includes(person) && (reporters.includes(person) || (isOfficer && person !== by));

const toAgreements = (all: readonly KnownIncident[], by: string, isFinal: boolean): IncidentEvent[] =>
  all.map(({ incident }) => ({ type: 'IncidentFindingAgreed', data: { incident, by, isFinal } }));

/** A member who has reported sabotage agrees by making the finding herself. */
export function agreeAsReporter(all: readonly KnownIncident[], actor: string): IncidentEvent[] {
  const reporters = all.flatMap((one) => one.reporters);
  const isOnlyReporter = reporters.every((person) => person === actor);
  return reporters.includes(actor) ? toAgreements(all, actor, isOnlyReporter) : [];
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
        const isOfficer = OFFICER_ROLES.some((role) => holdsRole(membership, role));
        const reporters = listReportersToAsk(all, finding);
        if (!mayAgree(actor, isOfficer, finding, reporters)) return refuse(incidentRejections.MayNotAgreeWithFinding());
        const isSecondOfficer = isOfficer && actor !== finding.by;
        const isLastReporter = reporters.every((person) => person === actor || finding.agreedBy.includes(person));
        return accept(...toAgreements(all, actor, isSecondOfficer || isLastReporter));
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
