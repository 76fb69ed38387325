// The steward's choice on a submitted proposal: open its vote at once, admit it for discussion, or decline it.
import { after } from '#kernel';
import { refusalText } from '#web/refused.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { willBeSealed } from '../privacy/keys.ts';
import { findMeantItem } from '../room/in-place.tsx';
import { IS_URGENT, OPENS_VOTE } from './admit.form.ts';
import type { ProposalProps } from './proposal.ts';
import { isReaderAtStake } from './state.ts';
import { rulesFor } from '#community';

export function AdmitForm({
  visit,
  seen: { row, possible, opensOnAdmission, suitsEmergency, replaceable },
}: ProposalProps) {
  const { community, now } = visit;
  const { decisions } = visit.words;
  const { calling } = decisions;
  if (!possible.admit || !community) return null;
  const isMain = !opensOnAdmission && !findMeantItem(replaceable);
  return (
    <PostForm action={`/proposals/${row.key}/admission`} class="yours admit">
      <input type="hidden" name="textRevision:number" value={row.textRevision} />
      <p>{decisions.admitHint}</p>
      {suitsEmergency && (
        <button class="btn line wide" name={IS_URGENT} value="true">
          {visit.words.sessions.urgent.admitForIt}
        </button>
      )}
      {opensOnAdmission && (
        <>
          {willBeSealed(visit, row) && <input type="hidden" name="sealed:boolean" value="true" />}
          <button class="btn wide" name={OPENS_VOTE} value="true">
            {calling.admitAndOpen}
          </button>
          <p>
            {calling.opensNow({ closes: visit.formatDeadline(after(now, rulesFor(row, community.rules).voting)) })}{' '}
            {calling.final}
          </p>
          {willBeSealed(visit, row) && <p>{calling.withoutTrustees}</p>}
        </>
      )}
      <div class="acts">
        <button class={isMain ? 'btn' : 'btn line'}>{isMain ? decisions.admit : calling.admitOnly}</button>
        {!isReaderAtStake(visit, row) && (
          <a href={`/proposals/${row.key}/inadmissibility`}>{decisions.forms.decline.submit}</a>
        )}
      </div>
    </PostForm>
  );
}

/** The message for a steward who has admitted the proposal, but whose call of its vote was refused. */
export function explainUnopenedVote({ visit, seen: { row } }: ProposalProps): string | undefined {
  const { refused, words } = visit;
  // With `WrongPhase`, it was the admission that was refused.
  return refused?.typed.has(OPENS_VOTE) && row.state === 'deliberation' && refused.rejection.name !== 'WrongPhase'
    ? `${words.decisions.calling.notOpened} ${refusalText(visit, refused.rejection)}`
    : undefined;
}
