// Warns of proposals that cannot both take effect, or that fill the same seats, wherever one is listed for a meeting or put to its vote.
import type { Visit } from '#web/visit.ts';
import {
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { fillsSameSeats, findRivals } from '#governance/protocol-status/rivals.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly tables: GovernanceTables;
  readonly row: ProposalRow;
  /** The other proposals on the same agenda. */
  readonly besides?: readonly ProposalRow[];
}

const titlesOf = ({ say, words }: Visit, rows: readonly ProposalRow[]) => ({
  titles: say.list(rows.map(({ title }) => words.people.said({ text: title }))),
});

/** Undefined if a rival is anything but an election for the same seats. */
export const describeSecondElection = (visit: Visit, row: ProposalRow, rivals: readonly ProposalRow[]) =>
  rivals.every((other) => fillsSameSeats(other, row))
    ? visit.words.decisions.elections.second.note(titlesOf(visit, rivals))
    : undefined;

export function describeRivals({ visit, tables, row, besides }: Props): string | undefined {
  const rivals = [...new Map(findRivals(tables, row, besides).map((one) => [one.key, one])).values()].filter(
    ({ key }) => findVisibleProposal(tables, visit.viewer, key),
  );
  if (rivals.length === 0) return undefined;
  return (
    describeSecondElection(visit, row, rivals) ?? visit.words.decisions.calling.rivals.note(titlesOf(visit, rivals))
  );
}

export function RivalsNote(props: Props) {
  const text = describeRivals(props);
  return text === undefined ? null : (
    <p class="explanation">
      <b>{text}</b>
    </p>
  );
}
