// Warns of proposals that cannot both take effect, wherever one is listed for a meeting or put to its vote.
import type { Visit } from '#web/visit.ts';
import {
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '../../protocol-status/protocol-status.queries.ts';
import { findRivals } from '../../protocol-status/rivals.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly tables: GovernanceTables;
  readonly row: ProposalRow;
  /** The other proposals on the same agenda. */
  readonly besides?: readonly ProposalRow[];
}

export function describeRivals({ visit, tables, row, besides }: Props): string | undefined {
  const titles = [...new Map(findRivals(tables, row, besides).map((one) => [one.key, one])).values()]
    .filter(({ key }) => findVisibleProposal(tables, visit.viewer, key))
    .map(({ title }) => visit.words.people.said({ text: title }));
  return titles.length > 0 ? visit.words.decisions.calling.rivals.note({ titles: visit.say.list(titles) }) : undefined;
}

export function RivalsNote(props: Props) {
  const text = describeRivals(props);
  return text === undefined ? null : (
    <p class="explanation">
      <b>{text}</b>
    </p>
  );
}
