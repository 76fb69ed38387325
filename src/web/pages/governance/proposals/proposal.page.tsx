// The main page of a proposal: its text, effects, ballot, result, amendments and comments.
import { originOfMeasure } from '#chronicle/adoption';
import { AdoptedFromNote } from '#web/pages/chronicle/adoption/origin.tsx';
import { CaseFileLink } from '#web/kit/case-file-link.tsx';
import { isolate } from '#messages';
import { VetoesSection } from '../enactment/vetoes.page.tsx';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { Section } from '#web/kit/section.tsx';
import { DatedStepList } from '#web/kit/steps.tsx';
import { UserText } from '#web/kit/written.tsx';
import { AmendmentsSection } from '../deliberation/amendment.page.tsx';
import { QuoteThisButton } from '#web/pages/chronicle/stories/quote-this.tsx';
import { BallotForm } from '../voting/ballot.tsx';
import { CommentsSection } from '../deliberation/comments.tsx';
import { explainUnopenedVote } from './admit.page.tsx';
import { admittersOf, describeAdmission, describeSupportNeeded } from './admitters.ts';
import { leadsWithEffect, ProposalEffect } from './effect.page.tsx';
import { writtenProseOf } from './effect.ts';
import type { ProposalProps as Props } from './proposal.ts';
import { ProposalActions } from './proposal-actions.page.tsx';
import { PowersMissingNote } from './proposing/council-steps.page.tsx';
import { VoteFigures } from './standing.page.tsx';
import { VoterLinks } from '../voting/voters.page.tsx';
import { WhoDecides } from './council.tsx';
import { isStillAhead } from './state.ts';
import { ProposalTitle } from './title.tsx';
import { renderRestoreNotice } from '#web/pages/community/restores/restore-notice.tsx';
import { isVotingOpen } from '#governance/protocol-status/protocol-status.queries.ts';

/** The page's one button, unless the next step is a form of its own, and the rare actions. */
function ProposalButtons({ visit, seen: { row, possible, again, rareLinks } }: Props) {
  const { decisions } = visit.words;
  const at = `/proposals/${row.key}`;
  const isCertified = row.certificate !== null;
  const isPresent = !visit.isPast;
  return (
    <>
      {isCertified && (
        <ButtonLink variant="secondary" href={visit.to(`${at}/recount`)}>
          {decisions.count.title}
        </ButtonLink>
      )}
      {again}
      {isPresent && possible.revise && (
        <ButtonLink variant="secondary" href={`${at}/revisions`}>
          {decisions.revise}
        </ButtonLink>
      )}
      {isPresent && possible.amend && (
        <ButtonLink variant="secondary" href={`${at}/amendments`}>
          {decisions.amendments.suggest}
        </ButtonLink>
      )}
      <More visit={visit}>
        {VoterLinks({ visit, row })}
        {/* No page asks first: that takes a dry run, which a confidential vote refuses. The voter can vote again. */}
        {isPresent && possible.vote && possible.ballot?.castAt && (
          <ActionButton action={`${at}/ballot/withdrawal`}>
            {decisions.forms.unvote.submit} <span class="hint">{decisions.forms.unvote.consequence}</span>
          </ActionButton>
        )}
        {isPresent && possible.withdraw && <a href={`${at}/withdrawal`}>{decisions.withdraw}</a>}
        {isCertified && QuoteThisButton({ visit, kind: 'vote', subject: row.key })}
        {isCertified && <CaseFileLink visit={visit} kind="vote" id={row.key} />}
        {rareLinks}
      </More>
    </>
  );
}

function ProposalHeader(props: Props) {
  const { visit } = props;
  const { row, headline, stage, explanation, possible } = props.seen;
  const { decisions } = visit.words;
  const needsSupport = row.state === 'submitted' && !props.seen.table.standing && admittersOf(visit, row).length === 0;
  const state = needsSupport ? decisions.awaitsSupport : props.seen.state;
  const prose = writtenProseOf(visit, row);
  // Once the vote is over, its result is the headline.
  const [above, heading] =
    stage !== 'undecided'
      ? [
          undefined,
          <>
            <b>
              <ProposalTitle row={row} />
            </b>{' '}
            <span class="verdict">{state}</span>
          </>,
        ]
      : headline === undefined
        ? [
            state,
            <b>
              <ProposalTitle row={row} />
            </b>,
          ]
        : [
            `${isolate(row.title)} · ${state}`,
            <>
              {decisions.ifPasses} <b>{headline}</b>
            </>,
          ];
  return (
    <>
      {possible.vote && (
        <a class="back" href="/proposals">
          {decisions.back}
        </a>
      )}
      {above !== undefined && <p class="when">{above}</p>}
      {/* On a phone, no button may push the ballot off the first screen. */}
      <Headline
        detail={`${decisions.by({ name: visit.name(row.proposer) })}, ${visit.say.day(row.draftedAt)}`}
        actions={!possible.vote && <ProposalButtons {...props} />}
      >
        {heading}
      </Headline>
      <WhoDecides visit={visit} row={row} />
      {explanation !== '' && <UserText class="explanation">{explanation}</UserText>}
      {props.seen.correction}
      {prose !== undefined && <UserText class="big">{prose}</UserText>}
      {props.seen.attachments}
      {props.seen.resolution}
      <AdoptedFromNote visit={visit} origin={originOfMeasure(row.measure)} />
    </>
  );
}

/** Shows the count. It is collapsed while the vote is open, so that voters do not simply follow the majority. */
function VoteStandingSection({ visit, seen: { row, standing, possible, council } }: Props) {
  const { decisions } = visit.words;
  if (!standing) return null;
  const figures = [<VoteFigures visit={visit} standing={standing} />, council.votes];
  if (row.certificate !== null) return <Section title={decisions.protocols.how}>{figures}</Section>;
  return (
    <section class="fold">
      <details open={Boolean(council.votes) && !possible.vote}>
        <summary>{decisions.stands}</summary>
        {figures}
      </details>
    </section>
  );
}

function describeWait({ visit, seen: { row, table, council } }: Props): string | undefined {
  const { step } = visit.words.decisions;
  if (table.standing) return undefined;
  if (row.state === 'submitted') return describeSupportNeeded(visit, row) ?? describeAdmission(visit, council.isCurbed);
  return row.state === 'deliberation' ? step.talked : undefined;
}

export function ProposalPage({ visit, seen }: Props) {
  const { isPast } = visit;
  const { decisions } = visit.words;
  const isEffectFirst = leadsWithEffect(seen);
  const hasFallen = seen.table.standing !== undefined && seen.table.standing !== 'unconfirmed';
  const waitingNote = describeWait({ visit, seen });
  return (
    <>
      <ProposalHeader visit={visit} seen={seen} />
      {isStillAhead(seen.stage) && <PowersMissingNote visit={visit} measure={seen.row.measure} />}
      <ErrorSummary
        visit={visit}
        text={explainUnopenedVote({ visit, seen })}
        labels={{
          rank: decisions.yourVote,
          choice: decisions.yourVote,
          text: decisions.comment,
          lastDay: decisions.calling.lastDay,
        }}
      />
      {isVotingOpen(seen.row)
        ? renderRestoreNotice(visit, 'ballot')
        : seen.row.closesAt && renderRestoreNotice(visit, 'result', seen.row.closesAt)}
      {isEffectFirst && <ProposalEffect visit={visit} seen={seen} />}
      {seen.conflicts}
      <div class="two asks">
        <div class="aside">
          {!isPast && <BallotForm visit={visit} row={seen.row} possible={seen.possible} />}
          {seen.table.record}
          {seen.council.returned}
          <VoteStandingSection visit={visit} seen={seen} />
          {!seen.table.standing && <ProposalActions visit={visit} seen={seen} />}
          {hasFallen && seen.table.offer}
          {seen.procedures}
          <VetoesSection visit={visit} row={seen.row} />
          {seen.possible.vote && <ProposalButtons visit={visit} seen={seen} />}
        </div>
        <div>
          {!isEffectFirst && <ProposalEffect visit={visit} seen={seen} />}
          {seen.pay}
          <AmendmentsSection visit={visit} row={seen.row} amendments={seen.amendments} next={seen.moreAmendments} />
          <CommentsSection visit={visit} seen={seen} />
        </div>
        <Section class="then-next" title={decisions.next}>
          <DatedStepList visit={visit} steps={seen.steps} />
          {waitingNote !== undefined && !seen.awaitsMeeting && !seen.inRoom && <p class="soft">{waitingNote}</p>}
        </Section>
      </div>
    </>
  );
}
