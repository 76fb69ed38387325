// The form on which a guardian vetoes a proposal that has passed.
import { VETO_GROUNDS } from '#community';
import { commandForm } from '#web/command-form/command-form.ts';
import { VetoProposal } from '#governance/enactment/enactment.commands.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { loadProposalSubject } from '../proposals/subjects.ts';

/** The valid grounds for a veto come from the charter as it was when the vote was called. */
const vetoGroundsOf = ({ aftermath }: ProposalRow) => aftermath?.veto?.grounds ?? VETO_GROUNDS;

export const vetoForm = commandForm(VetoProposal, {
  path: 'proposals/:proposal/veto',
  subject: loadProposalSubject,
  text: (words) => words.guardians.veto,
  pickers: {
    ground: ({ words }, _, { row }) =>
      vetoGroundsOf(row).map((id) => ({ id, name: words.guardians.veto.fields.ground.options[id] })),
  },
  sample: ({ row }) => ({ ground: vetoGroundsOf(row)[0] ?? 'unlawful', reasons: '-' }),
});
