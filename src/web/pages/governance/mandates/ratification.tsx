// Says whether an emergency decision or a guardian's order has been ratified.
import { mayPropose, newProposalPath } from '../proposals/proposing/links.ts';
import { seesDecision } from '#kernel';
import type { ReaderOf } from '#runtime';
import type { Visit } from '#web/visit.ts';
import type { mandatesView } from '#governance/mandates/mandates.view.ts';

export type Mandates = ReaderOf<(typeof mandatesView)['tables']>;
export type MandateRow<T extends keyof Mandates> = NonNullable<ReturnType<Mandates[T]['get']>>;

export type EmergencyDecision = MandateRow<'decision'> & { readonly isOvertaken: boolean };

interface Props {
  readonly visit: Visit;
  readonly decision: EmergencyDecision;
}

/** Links to the vote that ratified the decision, or else to a proposal to ratify it. */
export function RatificationStatus({ visit, decision: { key, what, until, ratifiedBy, isOvertaken } }: Props) {
  const words = visit.words.guardians.emergencies;
  const deeds = { ...words.what, 'rally-mandated': visit.words.callsForHelp.list.inEmergency };
  const deed = deeds[what];
  if (ratifiedBy !== null)
    return (
      <>
        {deed}{' '}
        {seesDecision(visit.viewer, ratifiedBy) ? (
          <a href={visit.to(`/proposals/${ratifiedBy}`)}>{words.ratified}</a>
        ) : (
          words.ratified
        )}
      </>
    );
  if (isOvertaken) return <>{`${deed} ${words.overtaken}`}</>;
  return (
    <>
      {deed} {visit.now < until ? words.expires({ until: visit.formatDeadline(until) }) : words.expired}{' '}
      {words.notAgain}{' '}
      {mayPropose(visit) && <a href={newProposalPath({ kind: 'ratify-emergency', decision: key })}>{words.ratify}</a>}
    </>
  );
}
