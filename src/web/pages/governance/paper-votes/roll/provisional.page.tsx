// A ballot for somebody who is not on the roll and thinks they should be.
import type { Subject } from '#web/command-form/form.page.tsx';
import { BallotFields } from '#web/pages/governance/voting/ballot.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { SubpageHeading } from '../heading.tsx';
import type { OwnClaim } from './provisional.ts';

interface Props extends OwnClaim {
  readonly visit: Visit;
  readonly of: Subject & { readonly row: ProposalRow };
}

export function ClaimText({ visit, claim }: Pick<Props, 'visit'> & { readonly claim: NonNullable<Props['claim']> }) {
  const { provisional, roll } = visit.words.polling;
  return (
    <>
      <p>{provisional.state[claim.state]}</p>
      {claim.isFixed && claim.state !== 'rejected' && <p>{visit.words.decisions.fixed}</p>}
      {claim.findings.map(({ steward, finding, reason }) => (
        <UserText class="soft">
          {visit.words.standing.claims.found({
            name: visit.name(steward),
            isUpheld: finding === 'upheld',
            reason: visit.open(reason) ?? roll.erased,
          })}
        </UserText>
      ))}
    </>
  );
}

export function ProvisionalPage({ visit, of, mayCast, claim }: Props) {
  const { words, refused } = visit;
  const { provisional } = words.polling;
  const { yourVote } = words.decisions;
  return (
    <div class="slim procedure">
      <SubpageHeading visit={visit} of={of} title={provisional.title} />
      {claim ? <ClaimText visit={visit} claim={claim} /> : <p>{mayCast ? provisional.how : provisional.notForYou}</p>}
      <ErrorSummary visit={visit} labels={{ choice: yourVote, rank: yourVote, grounds: provisional.grounds }} />
      {(mayCast || refused) && (
        <PostForm action={visit.path} class="ballot yours">
          <fieldset id="choice">
            <legend>{yourVote}</legend>
            <BallotFields visit={visit} row={of.row} chosen={refused?.typed.get('choice')} />
          </fieldset>
          <Field
            visit={visit}
            name="grounds"
            label={provisional.grounds}
            hint={provisional.groundsHint}
            value={claim && visit.open(claim.grounds)}
            rows={3}
            required
          />
          <button class="btn wide tall">{provisional.submit}</button>
        </PostForm>
      )}
    </div>
  );
}
