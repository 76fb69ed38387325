// Sharing an idea, and withdrawing it.
import { IsText } from '#validation';
import { commandForm } from '#web/command-form/command-form.ts';
import { DraftProposal, WithdrawProposal } from '#governance/proposals/proposal.commands.ts';
import { loadProposalSubject } from '../subjects.ts';

class ShareIdea {
  @IsText(200)
  readonly title!: string;

  @IsText(50_000)
  readonly prose!: string;
}

export const ideaForms = [
  commandForm(ShareIdea, {
    path: 'proposals/idea',
    subject: ({ words }) => ({ title: words.decisions.title, href: '/proposals' }),
    text: (words) => words.decisions.ideas.share,
    sample: () => ({ title: '-', prose: '-' }),
    sends: (idea) => Object.assign(new DraftProposal(), idea, { measure: { kind: 'resolution' } }),
    next: (_, { id }) => `/proposals/${id as string}`,
  }),
  commandForm(WithdrawProposal, {
    path: 'proposals/:proposal/idea/withdrawal',
    subject: loadProposalSubject,
    text: (words) => words.decisions.ideas.withdraw,
  }),
];
