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

/** A rule that rests on several votes gets no bar, which would pass for the one that applies. */
export const findOnlyTally = ([first, second]: readonly VoteLine[]) => (second ? undefined : first?.vote.tally);
