// The page of a proposal that has not been submitted: its words, and the discussion about them.
import { originOfMeasure } from '#chronicle/adoption';
import { AdoptedFromNote } from '#web/pages/chronicle/adoption/origin.tsx';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { UserText, UserTitle } from '#web/kit/written.tsx';
import { CommentsSection } from '../../deliberation/comments.tsx';
import { ProposalEffect } from '../effect.page.tsx';
import { writtenProseOf } from '../effect.ts';
import type { ProposalProps } from '../proposal.ts';
import { isOnlyWords } from './shared.ts';

function AuthorButtons({ visit, seen: { row, possible } }: ProposalProps) {
  const { decisions } = visit.words;
  const at = `/proposals/${row.key}`;
  return (
    <div class="acts no-print">
      {isOnlyWords(row) ? (
        <ButtonLink href={`${at}/submission`}>{decisions.ideas.propose}</ButtonLink>
      ) : (
        <ActionButton action={`${at}/submission`}>{decisions.submit}</ActionButton>
      )}
      <More visit={visit}>
        {possible.revise && <a href={`${at}/revisions`}>{decisions.revise}</a>}
        <a href={`${at}/idea/withdrawal`}>{decisions.withdraw}</a>
      </More>
    </div>
  );
}

export function IdeaPage({ visit, seen }: ProposalProps) {
  const { row, stage, state, explanation, possible } = seen;
  const { decisions } = visit.words;
  const { measure } = row;
  const prose = writtenProseOf(visit, row);
  return (
    <div class="idea">
      <Headline detail={`${decisions.ideas.by({ name: visit.name(row.proposer) })}, ${visit.say.day(row.draftedAt)}`}>
        <b>
          <UserTitle>{row.title}</UserTitle>
        </b>{' '}
        {stage === 'dropped' && <span class="verdict">{state}</span>}
      </Headline>
      <ErrorSummary visit={visit} labels={{ text: decisions.comment }} />
      {seen.correction}
      {prose !== undefined && <UserText class="big">{prose}</UserText>}
      {seen.attachments}
      {seen.resolution}
      <AdoptedFromNote visit={visit} origin={originOfMeasure(measure)} />
      {(!isOnlyWords(row) || seen.effect.requires.length > 0) && <ProposalEffect visit={visit} seen={seen} />}
      {possible.submit && !visit.isPast ? (
        <AuthorButtons visit={visit} seen={seen} />
      ) : (
        explanation !== '' && <p class="soft">{explanation}</p>
      )}
      <CommentsSection visit={visit} seen={seen} />
    </div>
  );
}
