// Lists the people who voted without being on the roll, with their reasons why they belong on it.
import type { Instant } from '#kernel';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { ClaimState } from '#governance/paper-votes/paper-votes.view.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';

export interface ClaimOnPage {
  readonly voter: string;
  readonly castAt: Instant;
  readonly state: ClaimState;
  /** undefined if the text has been erased. */
  readonly grounds: string | undefined;
  readonly findings: readonly { readonly steward: string; readonly isUpheld: boolean; readonly reason: string }[];
  readonly mayFind: boolean;
}

function ClaimSection({
  visit,
  proposal,
  claim,
}: {
  readonly visit: Visit;
  readonly proposal: string;
  readonly claim: ClaimOnPage;
}) {
  const {
    words: {
      standing: { claims: words },
      people,
    },
    isPast,
    refused,
    params,
  } = visit;
  const { voter, castAt, state, grounds, findings, mayFind } = claim;
  const showsForm = mayFind && !isPast;
  const wasRefused = refused !== undefined && params['voter'] === voter;
  return (
    <Section class={showsForm ? 'yours' : undefined} title={visit.name(voter)}>
      <UserText>{grounds === undefined ? words.lost : people.said({ text: grounds })}</UserText>
      <p class="soft">
        {words.voted({ when: visit.formatDayAndTime(castAt) })}. {words.state[state]}
      </p>
      {findings.length > 0 && (
        <ul class="news">
          {findings.map(({ steward, isUpheld, reason }) => (
            <li>{words.found({ name: visit.name(steward), isUpheld, reason })}</li>
          ))}
        </ul>
      )}
      {wasRefused && <ErrorSummary visit={visit} labels={{ reason: words.why }} />}
      {showsForm && (
        <PostForm action={`/proposals/${proposal}/claims/${voter}/findings`}>
          <Field visit={visit} name="reason" label={words.why} hint={words.whyHint} rows={2} required />
          <div class="acts">
            <button class="btn" name="finding" value="upheld">
              {words.uphold}
            </button>
            <button class="btn line" name="finding" value="rejected">
              {words.reject}
            </button>
          </div>
        </PostForm>
      )}
    </Section>
  );
}

export function ClaimsPage({
  visit,
  row: { key, title, canvassUntil },
  claims,
}: {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly claims: readonly ClaimOnPage[];
}) {
  const { claims: words } = visit.words.standing;
  const [who, what] = words.headline({ count: claims.length });
  return (
    <>
      <p class="when">
        <a href={visit.to(`/proposals/${key}`)}>{title}</a>
      </p>
      <h1>
        <b>{who}</b> {what}
      </h1>
      {claims.length > 0 && (
        <p class="big">
          {words.how} {canvassUntil !== null && words.until({ when: visit.formatDeadline(canvassUntil) })}
        </p>
      )}
      <div class="lead slim">
        {claims.map((claim) => (
          <ClaimSection visit={visit} proposal={key} claim={claim} />
        ))}
      </div>
    </>
  );
}
