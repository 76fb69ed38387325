// Offers the reader the quickest way to raise a barrier: a guardian's order, or else an emergency meeting.
import { listActiveHolders } from '#community';
import { articleFor } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';
import { mayPropose, newProposalPath } from '../proposals/proposing/links.ts';
import { URGENT } from '../proposals/proposing/urgent.ts';
import { sessionKindsCallableBy } from '#governance/sessions/possible.ts';
import { emergencyRuleOf } from '#governance/sessions/session.ts';
import { draftAsQuery, orderBarrierPath, type BarrierDraft } from './barrier-draft.ts';

const MAX_GUARDIANS_NAMED = 8;

function describeWhoCanOrder(visit: Visit): string {
  const { ways } = visit.words.guardians;
  const names = listActiveHolders(visit.people, 'guardian').map((person) => visit.name(person));
  return names.length === 0
    ? ways.noGuardian
    : ways.ask({ names: visit.say.list(names.slice(0, MAX_GUARDIANS_NAMED), 'disjunction') });
}

export function WaysToRaiseBarrier({ visit, ...draft }: BarrierDraft & { readonly visit: Visit }) {
  const { community, viewer, say, words } = visit;
  const { order, barriers } = words.guardians;
  if (!community || !mayPropose(visit)) return null;
  if (visit.actsAs('guardian'))
    return (
      <p class="acts">
        <ButtonLink href={orderBarrierPath(draft)}>{order.title}</ButtonLink>
      </p>
    );
  const conveners = (emergencyRuleOf(community)?.conveners ?? []).map((role) => words.clauses.roles[role]);
  const mayCall = sessionKindsCallableBy(viewer, community.rules).includes('emergency');
  return (
    <>
      <p>{describeWhoCanOrder(visit)}</p>
      <p>
        {conveners.length > 0 && `${words.network.protect.byMeeting} `}
        {!mayCall &&
          words.sessions.calling.notYours.emergency({
            article: articleFor(conveners),
            roles: say.list(conveners, 'disjunction'),
          })}
      </p>
      <p class="acts">
        <ButtonLink href={newProposalPath({ kind: 'raise-barrier', ...draftAsQuery(draft) })}>
          {barriers.propose}
        </ButtonLink>
        {mayCall && (
          <ButtonLink
            variant="secondary"
            href={newProposalPath({ kind: 'raise-barrier', [URGENT]: 'true', ...draftAsQuery(draft) })}
          >
            {words.network.protect.callMeeting}
          </ButtonLink>
        )}
      </p>
    </>
  );
}
