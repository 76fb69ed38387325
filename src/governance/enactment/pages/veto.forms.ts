// The form on which a guardian vetoes a proposal that has passed.
import { VETO_GROUNDS } from '#community';
import { VetoProposal } from '../../commands/index.ts';
import type { Aftermath, ProposalRow } from '#governance';
import { commandForm } from '#web/command-form/command-form.ts';
import { theProposal } from '../../proposals/pages/subjects.ts';

/** The valid grounds for a veto come from the charter as it was when the vote was called. */
const groundsFor = ({ aftermath }: ProposalRow) => (aftermath as Aftermath | null)?.veto?.grounds ?? VETO_GROUNDS;

export const vetoForm = commandForm(VetoProposal, {
  path: 'proposals/:proposal/veto',
  section: 'decisions',
  subject: theProposal,
  text: (words) => words.guardians.veto,
  pickers: {
    ground: ({ words }, _, { row }) =>
      groundsFor(row).map((id) => ({ id, name: words.guardians.veto.fields.ground.options[id] })),
  },
  sample: ({ row }) => ({ ground: groundsFor(row)[0] ?? 'unlawful', reasons: '-' }),
});
