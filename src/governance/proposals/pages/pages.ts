// Registers the pages for proposals and their votes, protocols in force, and resolutions.
import type { FeaturePages } from '#web/feature-pages.ts';
import { ClaimPages } from '../../polling/pages/claims.controller.ts';
import { commentForms } from '../../deliberation/pages/comment.forms.tsx';
import { CommentPages, CommentReader } from '../../deliberation/pages/comments.controller.ts';
import { CountPages } from '../../voting/pages/count.controller.ts';
import { DelegationPages } from '../../delegation/pages/delegation.controller.ts';
import { proposalForms } from './proposal.forms.ts';
import { ProposalPages } from './proposals.controller.ts';
import { ProtocolPages } from './protocols.controller.ts';
import { ReceiptPages } from '../../voting/pages/receipts.controller.ts';
import { decisionsTasks } from './tasks.ts';
import { VoterPages } from '../../voting/pages/voters.controller.ts';

export const decisionsPages: FeaturePages = {
  routes: [
    CountPages,
    DelegationPages,
    ProposalPages,
    ProtocolPages,
    ReceiptPages,
    ClaimPages,
    CommentPages,
    VoterPages,
    ...commentForms,
    ...proposalForms,
  ],
  providers: [CommentReader],
  tasks: decisionsTasks,
};
