// Finds disputes by what they are about. What was said in them is encrypted, and is never searched.
import { casesView, listCases } from '#history/cases';
import { disputesView, findTitleVotedOn, protocolStatusView } from '#governance';
import { listVisibleDisputes, summariseVoteDispute } from '#web/pages/governance/disputes/dispute.ts';
import { describeOpening, type DisputeSummary } from '#web/pages/governance/disputes/layout.tsx';
import { findProposals } from '#web/pages/governance/proposals/finder.ts';
import type { Candidate, Finder, Wanted } from '#web/finder.ts';
import type { Visit } from '#web/visit.ts';
import { readSubjectTables, summariseCase } from './subject.ts';

/** A title names a party or a lot in the reader's words, so it has no index. This many of the latest are searched. */
const MAX_LATEST = 200;
/** How many of the materials that match to list older disputes about. */
const MAX_MATERIALS = 4;

const toCandidate = (visit: Visit, dispute: DisputeSummary): Candidate => ({
  href: dispute.href,
  title: dispute.title,
  at: dispute.openedAt,
  describe: () => [visit.words.disputes.badges[dispute.state], describeOpening(visit, dispute)],
});

async function findCases(visit: Visit, wanted: Wanted): Promise<Candidate[]> {
  const cases = await visit.read(casesView);
  const tables = await readSubjectTables(visit);
  const materials = tables.custody.material.find({ ...wanted, limit: MAX_MATERIALS }).rows;
  return [
    ...listCases(cases, visit.viewer, {}, { limit: MAX_LATEST }).rows,
    ...materials.flatMap(({ key }) => listCases(cases, visit.viewer, { material: key }, { limit: wanted.limit }).rows),
  ].map((row) => ({ ...toCandidate(visit, summariseCase(visit, tables, row)), keywords: row.lot ?? '' }));
}

async function findDisputedVotes(visit: Visit, wanted: Wanted): Promise<Candidate[]> {
  const tables = await visit.read(disputesView);
  const votes = await findProposals(visit, wanted);
  const governance = await visit.read(protocolStatusView);
  return votes.flatMap((vote) =>
    listVisibleDisputes(visit, tables, vote).map((row) =>
      toCandidate(visit, summariseVoteDispute(visit, row, vote, findTitleVotedOn(governance, vote, row.round))),
    ),
  );
}

export const finder: Finder = {
  disputes: async (visit, wanted) => [...(await findCases(visit, wanted)), ...(await findDisputedVotes(visit, wanted))],
};
