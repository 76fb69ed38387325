// The main page of a proposal: its text, effects, ballot, result, amendments and comments.
import { originOfMeasure } from '#chronicle/adoption';
import type { Measure } from '#governance';
import { AdoptedFromNote } from '#chronicle/adoption/pages/origin.tsx';
import { CaseFileLink } from '#history/case-files/pages/link.tsx';
import { isolate } from '#messages';
import { VetoesSection } from '../../enactment/pages/vetoes.page.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { RollBarWithCounts } from '#web/kit/roll.tsx';
import { Section } from '#web/kit/section.tsx';
import { DatedStepList } from '#web/kit/steps.tsx';
import { UserText } from '#web/kit/written.tsx';
import { AmendmentsSection } from '../../deliberation/pages/amendment.page.tsx';
import { QuoteThisButton } from '#chronicle/stories/pages/quote-this.tsx';
import { BallotForm } from '../../voting/pages/ballot.tsx';
import { CommentsSection } from '../../deliberation/pages/comments.tsx';
import { ProposalEffect } from './effect.page.tsx';
import { writtenProseOf } from './effect.ts';
import type { ProposalProps as Props } from './proposal.ts';
import { ProposalActions } from './proposal-actions.page.tsx';
import { VoterLinks } from '../../voting/pages/voters.page.tsx';
import { wouldPublishDecisions } from '#community/charter/pages/changes.ts';

function ProposalHeader({ visit, seen: { row, headline, stage, state, explanation } }: Props) {
  const { decisions } = visit.words;
  const prose = writtenProseOf(visit, row);
  // Once the vote is over, its result is the headline.
  const [above, heading] =
    stage !== 'undecided'
      ? [
          undefined,
          <>
            <b>{row.title}</b> <span class="verdict">{state}</span>
          </>,
        ]
      : headline === undefined
        ? [state, <b>{row.title}</b>]
        : [
            `${isolate(row.title)} · ${state}`,
            <>
              {decisions.ifPasses} <b>{headline}</b>
            </>,
          ];
  return (
    <>
      <a class="back" href="/proposals">
        {decisions.back}
      </a>
      {above !== undefined && <p class="when">{above}</p>}
      <h1>{heading}</h1>
      {explanation !== '' && <UserText class="explanation">{explanation}</UserText>}
      {prose !== undefined && <UserText class="big">{prose}</UserText>}
      <p class="soft">
        {decisions.by({ name: visit.name(row.proposer) })}, {visit.say.day(row.draftedAt)}
      </p>
      <AdoptedFromNote visit={visit} origin={originOfMeasure(row.measure as Measure)} />
    </>
  );
}

/** Shows the count. It is collapsed while the vote is open, so that voters do not simply follow the majority. */
function VoteStandingSection({ visit, seen: { row, standing } }: Props) {
  const { decisions } = visit.words;
  const summary = (
    <>
      {standing?.count && <RollBarWithCounts visit={visit} vote={standing.count} />}
      {standing?.sentences.map((text) => (
        <p>{text}</p>
      ))}
    </>
  );
  const voters = VoterLinks({ visit, row });
  if (row.certificate !== null)
    return (
      <Section title={decisions.protocols.how}>
        {summary}
        <p class="foot">
          <a href={visit.to(`/proposals/${row.key}/recount`)}>{decisions.count.title}</a>
          {voters}
        </p>
      </Section>
    );
  return (
    <>
      {standing && (
        <section class="fold">
          <details>
            <summary>{decisions.stands}</summary>
            {summary}
          </details>
        </section>
      )}
      {voters && <p class="foot voter-links">{voters}</p>}
    </>
  );
}

export function ProposalPage({ visit, seen }: Props) {
  const {
    words: { decisions },
    isPast,
  } = visit;
  const waitingNote = { submitted: decisions.step.admission, deliberation: decisions.step.talked }[seen.row.state];
  return (
    <>
      <ProposalHeader visit={visit} seen={seen} />
      {['undecided', 'waiting'].includes(seen.stage) && wouldPublishDecisions(visit, seen.row.measure as Measure) && (
        <p class="bad">
          <b>{visit.words.charter.publishesPast}</b>
        </p>
      )}
      {seen.row.certificate !== null && <QuoteThisButton visit={visit} kind="vote" subject={seen.row.key} />}
      <ErrorSummary
        visit={visit}
        labels={{
          rank: decisions.yourVote,
          choice: decisions.yourVote,
          text: decisions.comment,
          lastDay: decisions.calling.lastDay,
        }}
      />
      <div class="two asks">
        <div class="aside">
          {!isPast && <BallotForm visit={visit} row={seen.row} possible={seen.possible} />}
          <VoteStandingSection visit={visit} seen={seen} />
          <ProposalActions visit={visit} seen={seen} />
          {seen.procedures}
          <VetoesSection visit={visit} row={seen.row} />
        </div>
        <div>
          <ProposalEffect visit={visit} seen={seen} />
          <AmendmentsSection
            visit={visit}
            row={seen.row}
            possible={seen.possible}
            amendments={seen.amendments}
            next={seen.moreAmendments}
          />
          <CommentsSection visit={visit} seen={seen} />
        </div>
        <Section class="then-next" title={decisions.next}>
          <DatedStepList visit={visit} steps={seen.steps} />
          {waitingNote !== undefined && <p class="soft">{waitingNote}</p>}
        </Section>
      </div>
      {seen.row.certificate !== null && <CaseFileLink visit={visit} kind="vote" id={seen.row.key} />}
    </>
  );
}
