// The line under each protocol's title: how its vote stands, or what it does.
import type { Clause } from '#community';
import { delegationsView, listInForce, type GovernanceTables } from '#governance';
import { maySee } from '#kernel';
import type { Lookups } from '#web/pages/governance/voting/lookups.ts';
import { openVotes, type VoteShown } from '#web/pages/governance/voting/open-votes.ts';
import type { Visit } from '#web/visit.ts';
import { isOver, type Dashboard, type ProtocolShown } from '#chronicle/dashboards';
import { dayIn } from './time-axis.tsx';
import { nameMaterials } from './wording.ts';

function describeVote({ words, say }: Visit, { bar, turnout }: VoteShown): string | undefined {
  const { votesSoFar, votedSoFar } = words.dashboards.protocols;
  if (bar) return votesSoFar({ yes: say.number(bar.yes), no: say.number(bar.no) });
  return turnout && votedSoFar({ voted: say.number(turnout.cast), roll: say.number(turnout.roll) });
}

/** Goes by the first clause. Undefined for one that takes more than a few words to explain. */
function describeEffect(visit: Visit, [clause]: readonly Clause[]): string | undefined {
  if (!clause || clause.kind === 'barrier-response' || clause.kind === 'certified-keeper') return undefined;
  if (clause.kind === 'untouchable' && clause.parties !== 'all-external') return undefined;
  return visit.words.dashboards.protocols.does[clause.kind]({ materials: nameMaterials(visit, clause.materials) });
}

/** By the protocol's key. Only members are told how a vote stands. */
export async function loadNotes(
  visit: Visit,
  lookups: Lookups,
  governance: GovernanceTables,
  dashboard: Dashboard,
): Promise<ReadonlyMap<string, string>> {
  // A period that is over gets no note from a later vote or text.
  const hadTodaysText = (protocol: ProtocolShown) =>
    listInForce(protocol).some(({ start, end }) => end === null && dayIn(dashboard, start) <= dashboard.to);
  const protocols = dashboard.protocols.filter((one) => !isOver(dashboard) || hadTodaysText(one));
  const voting = maySee(visit.viewer, ['community']) ? protocols.filter(({ state }) => state === 'voting') : [];
  const rows = voting.flatMap(({ proposal }) => governance.proposal.get(proposal) ?? []);
  const counts = await lookups.countsOf(rows, governance, await visit.read(delegationsView), visit.people);
  const votes = openVotes(governance, rows, counts);
  return new Map(
    protocols.flatMap(({ key, proposal }) => {
      const vote = votes.find((one) => one.proposal === proposal);
      const clauses = governance.protocol.get(key)?.clauses ?? [];
      const note = vote ? describeVote(visit, vote) : describeEffect(visit, clauses);
      return note === undefined ? [] : [[key, note]];
    }),
  );
}
