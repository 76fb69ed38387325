import { UserTitle } from '#web/kit/written.tsx';
import { hasGeneratedTitle } from '#governance/proposal-state/generated-titles.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';

/** A title about a person is generated in the reader's language. Any other is in the community's. */
export const ProposalTitle = ({ row }: { readonly row: Pick<ProposalRow, 'title' | 'measure'> }) =>
  hasGeneratedTitle(row) ? <>{row.title}</> : <UserTitle>{row.title}</UserTitle>;
