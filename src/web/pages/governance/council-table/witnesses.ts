// How every page says that a vote was taken at the table, and who vouched for it.
import { readsCommunity } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { TableVote } from '#governance/proposal-state/table-vote.ts';

/** Says who recorded a vote, who vouches for it, and who disowned it. */
export function describeWitnesses(
  { words, say, name }: Pick<Visit, 'words' | 'say' | 'name'>,
  { recordedBy, witnesses, disownedBy }: TableVote,
): string[] {
  const { recorded, vouched, disowned } = words.councilTable;
  return [
    recorded({ name: name(recordedBy) }),
    ...(witnesses.length > 0 ? [vouched({ names: say.list(witnesses.map(name)) })] : []),
    ...disownedBy.map((person) => disowned({ name: name(person) })),
  ];
}

/** Only members read the names. */
export const describeTableVote = (visit: Visit, table: TableVote): string[] =>
  readsCommunity(visit.viewer)
    ? describeWitnesses({ words: visit.words, say: visit.say, name: (id) => visit.name(id) }, table)
    : [visit.words.councilTable.unnamed];
