// What a vote's figures are made of, and who voted without being counted. Pure.
import type { RollTally } from '#web/kit/roll.tsx';
import type { Visit } from '#web/visit.ts';
import {
  ballotOf,
  currentVoteKey,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { countVotesCast } from '#governance/protocol-status/votes.rows.ts';
import { countUnread } from '#governance/proposal-state/certificate.ts';

/** An entry that would only have changed a confirmed ballot leaves its voter counted. */
const countUnconfirmed = (tables: GovernanceTables, row: ProposalRow): number =>
  [...tables.unconfirmedBallot.scan({ vote: currentVoteKey(row) })].filter(({ voter }) => !ballotOf(tables, row, voter))
    .length;

/** Until the result, no paper is counted. */
function countPapers({ onPaper }: GovernanceTables, row: ProposalRow) {
  if (!row.certificate) return { marked: onPaper.count({ vote: currentVoteKey(row) }), counted: 0 };
  const { paper, spoiled = 0 } = row.certificate;
  const marked = paper?.marked ?? 0;
  return { marked, counted: marked - (countUnread(row.certificate) - spoiled) };
}

/** How many people on the roll have voted, but are in none of the figures. */
export function countUncounted(tables: GovernanceTables, row: ProposalRow): number {
  const { marked, counted } = countPapers(tables, row);
  return countUnconfirmed(tables, row) + (row.certificate?.spoiled ?? 0) + marked - counted;
}

/** The bar of a yes/no vote's result. Undefined for any other vote, and before the result. */
export function resultTallyOf(tables: GovernanceTables, row: ProposalRow): RollTally | undefined {
  if (!row.certificate || !('yes' in row.certificate)) return undefined;
  // Unlike the row's, the certificate's roll includes people whose claim to vote was upheld.
  const { yes, no, abstain, roll } = row.certificate;
  return { yes, no, abstain, roll, uncounted: countUncounted(tables, row) };
}

/** @param running the count so far, if the vote is open */
export function describeSources(
  { words }: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
  running?: { readonly total: number; readonly carried: number },
): string[] {
  const { sources } = words.roll;
  const { certificate } = row;
  const { marked, counted } = countPapers(tables, row);
  const { claimed = 0, upheld = 0 } = certificate?.provisional ?? {};
  const total = certificate ? countVotesCast(certificate) : (running?.total ?? 0);
  const sentences: readonly (readonly [count: number | undefined, say: (of: { count: number }) => string])[] = [
    [certificate?.delegation?.carried ?? running?.carried, ({ count }) => sources.delegated({ count, total })],
    [row.atTable ? 0 : tables.tally.get(currentVoteKey(row))?.entered, sources.entered],
    [marked, sources.paper],
    [marked - counted, certificate ? sources.invalid : () => sources.papersLater],
    [countUnconfirmed(tables, row), sources.unconfirmed],
    [certificate?.spoiled, sources.spoiled],
    [claimed - upheld, sources.provisional],
  ];
  return sentences.flatMap(([count, say]) => (count ? say({ count }) : []));
}
