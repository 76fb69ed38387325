// Shows the votes behind a rule in one line. Each opens its own proposal.
import type { Visit } from '#web/visit.ts';
import type { VoteLine } from './rule-votes.ts';

export const VoteLines = ({ visit, lines }: { readonly visit: Visit; readonly lines: readonly VoteLine[] }) => (
  <>
    {lines.map(({ text, vote: { path } }, index) => [
      index > 0 && ' · ',
      path ? <a href={visit.to(path)}>{text}</a> : text,
    ])}
  </>
);
