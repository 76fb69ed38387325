// Invites an outside party with one tap, from the page of a sale, a handover or a dispute.
import { PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { appointmentEndOptions, DEFAULT_TERM_INDEX } from './parties.ts';

/**
 * Only an invitation from a sale grants the right to answer offers. With that right, keepers can no longer record a
 * sale to the party in one step.
 */
export function InvitationForm({
  visit,
  party,
  sale,
}: {
  readonly visit: Visit;
  readonly party: string;
  readonly sale?: string | undefined;
}) {
  const { invite } = visit.words.cases;
  return (
    <PostForm action={`/parties/${party}/invitations`}>
      <p>{sale ? visit.words.custody.trade.sale.invitation : invite.gives}</p>
      {sale && <input type="hidden" name="sale" value={sale} />}
      {sale && <input type="hidden" name="scope[]" value="transfers" />}
      <input type="hidden" name="scope[]" value="requests" />
      <input type="hidden" name="until" value={appointmentEndOptions(visit.now)[DEFAULT_TERM_INDEX]} />
      <div class="acts">
        <button class="btn line">{invite.act({ party: visit.name(party) })}</button>
      </div>
    </PostForm>
  );
}
