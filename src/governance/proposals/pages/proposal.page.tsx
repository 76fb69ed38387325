// A proposal's page.
import { originIn } from '#chronicle/adoption';
import type { Measure } from '#governance';
import { Origin } from '#chronicle/adoption/pages/origin.tsx';
import { CaseFileLink } from '#history/case-files/pages/link.tsx';
import { Vetoes } from '../../enactment/pages/vetoes.page.tsx';
import { Mend } from '#web/kit/form.tsx';
import { Roll } from '#web/kit/roll.tsx';
import { Steps } from '#web/kit/steps.tsx';
import { Written } from '#web/kit/written.tsx';
import { Amendments } from '../../deliberation/pages/amendment.page.tsx';
import { QuoteThis } from '#chronicle/stories/pages/quote-this.tsx';
import { Ballot } from '../../voting/pages/ballot.tsx';
import { Comments } from '../../deliberation/pages/comments.tsx';
import { WouldChange } from './effect.page.tsx';
import { ownProse } from './effect.ts';
import type { ProposalProps as Props } from './proposal.ts';
import { Stewardship } from './stewardship.page.tsx';
import { VoterLinks } from '../../voting/pages/voters.page.tsx';

function Title({ visit, seen: { row, headline, stage, state, explanation } }: Props) {
  const { decisions } = visit.words;
  const prose = ownProse(visit, row);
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
            `${row.title} · ${state}`,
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
      {explanation !== '' && <Written class="explanation">{explanation}</Written>}
      {prose !== undefined && <Written class="big">{prose}</Written>}
      <p class="soft">
        {decisions.by(visit.name(row.proposer))}, {visit.say.day(row.draftedAt)}
      </p>
      <Origin visit={visit} origin={originIn(row.measure as Measure)} />
    </>
  );
}

/** Shows the count. It is collapsed while the vote is open, so that voters do not simply follow the majority. */
function Stands({ visit, seen: { row, standing } }: Props) {
  const { decisions } = visit.words;
  const told = (
    <>
      {standing?.count && <Roll visit={visit} vote={standing.count} />}
      {standing?.sentences.map((text) => (
        <p>{text}</p>
      ))}
    </>
  );
  const voters = VoterLinks({ visit, row });
  if (row.certificate !== null)
    return (
      <section>
        <h2>{decisions.protocols.how}</h2>
        {told}
        <p class="foot">
          <a href={visit.to(`/proposals/${row.key}/recount`)}>{decisions.count.title}</a>
          {voters}
        </p>
      </section>
    );
  return (
    <>
      {standing && (
        <section class="fold">
          <details>
            <summary>{decisions.stands}</summary>
            {told}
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
  const waits = { submitted: decisions.step.admission, deliberation: decisions.step.talked }[seen.row.state];
  return (
    <>
      <Title visit={visit} seen={seen} />
      {seen.row.certificate !== null && <QuoteThis visit={visit} kind="vote" subject={seen.row.key} />}
      <Mend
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
          {!isPast && <Ballot visit={visit} row={seen.row} possible={seen.possible} />}
          <Stands visit={visit} seen={seen} />
          <Stewardship visit={visit} seen={seen} />
          {seen.procedures}
          <Vetoes visit={visit} row={seen.row} />
        </div>
        <div>
          <WouldChange visit={visit} seen={seen} />
          <Amendments
            visit={visit}
            row={seen.row}
            possible={seen.possible}
            amendments={seen.amendments}
            next={seen.moreAmendments}
          />
          <Comments visit={visit} seen={seen} />
        </div>
        <section class="then-next">
          <h2>{decisions.next}</h2>
          <Steps visit={visit} steps={seen.steps} />
          {waits !== undefined && <p class="soft">{waits}</p>}
        </section>
      </div>
      {seen.row.certificate !== null && <CaseFileLink visit={visit} kind="vote" id={seen.row.key} />}
    </>
  );
}
