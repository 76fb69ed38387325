// Finds protocols in force and proposals.
import { admissionsOf, isEligibleForNewRolls } from '#community';
import { findPeopleMatching } from '#web/pages/community/membership/finder.ts';
import { maySee } from '#kernel';
import { clauseInWords } from '#web/kit/clause.ts';
import { oncePerSearch, type Candidate, type Finder, type Wanted } from '#web/finder.ts';
import type { Visit } from '#web/visit.ts';
import { listProtocolPhases } from '#governance/protocol-status/courses.queries.ts';
import {
  findVisibleProposal,
  isVotingOpen,
  admittedFilter,
  mayReadProposal,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import type { RecordTables } from '#governance/sessions/records/standing.ts';
import { describeRecordInPlaceOf, readRecordTables } from '../council-table/standing.ts';
import { describeEndIfResolution } from './resolution.tsx';
import { describeStart } from './start.ts';
import { describeProposalState } from './state.ts';

const MAX_PROTOCOLS = 500;
/** How many of the people whose names match a word to look up proposals about. */
const MAX_PEOPLE = 5;

/** The ids of the latest proposals about these people or parties. */
const listProposalsAbout = ({ subject }: GovernanceTables, subjects: readonly string[], limit: number): string[] =>
  subjects.flatMap((one) =>
    subject.list({ where: { subject: one }, order: 'newest', limit }).rows.map(({ proposal }) => proposal),
  );

/**
 * While decisions are private, a non-member reads only the proposals about them, and those whose roll they were on.
 * Searching the present index would let other proposals crowd these out, and so reveal what those contain.
 */
async function listOwnProposals(visit: Visit, tables: GovernanceTables, wanted: Wanted): Promise<string[]> {
  const { person, parties } = visit.viewer;
  if (person === undefined) return [];
  const about = listProposalsAbout(tables, [person, ...parties], wanted.limit);
  const former = visit.people.member.get(person);
  if (!former?.admittedAt) return about;
  const hasLeft = !isEligibleForNewRolls(admissionsOf(visit.people, person));
  const whenLeaving = await visit.atPosition(hasLeft ? former.since : visit.position).read(protocolStatusView);
  return [...about, ...whenLeaving.proposal.find({ ...wanted, where: { shown: 'public' } }).rows.map(({ key }) => key)];
}

/** Unlike `seesAllDecisions`, this includes a suspended member, who is still on every roll. */
export const mayReadEveryDecision = ({ viewer }: Visit): boolean => maySee(viewer, [{ decision: '' }]);

/** The proposals that the reader may see, and that may match. */
export const findProposals = oncePerSearch(async (visit, wanted): Promise<readonly ProposalRow[]> => {
  const { viewer } = visit;
  const tables = await visit.read(protocolStatusView);
  const readVisible = (ids: readonly string[]): ProposalRow[] =>
    [...new Set(ids)].flatMap((id) => findVisibleProposal(tables, viewer, id) ?? []);
  if (!mayReadEveryDecision(visit)) return readVisible(await listOwnProposals(visit, tables, wanted));
  // The index holds no names, so a title such as "Ada becomes a steward" is found through the person.
  const people = new Set((await findPeopleMatching(visit, wanted)).flatMap((some) => some.slice(0, MAX_PEOPLE)));
  return [
    ...tables.proposal
      .find({ ...wanted, where: admittedFilter(viewer) })
      .rows.filter((row) => mayReadProposal(viewer, row)),
    ...readVisible(listProposalsAbout(tables, [...people], wanted.limit)),
  ];
});

function toCandidate(visit: Visit, records: RecordTables, row: ProposalRow): Candidate {
  const tables = records.governance;
  const { words, say } = visit;
  const { key, title, prose, protocol, closesAt, standsSince } = row;
  const { certificate } = row;
  const at = certificate && closesAt !== null ? closesAt : standsSince;
  const describe = () =>
    isVotingOpen(row) && closesAt !== null
      ? [words.search.voteOpen({ when: visit.formatDeadline(closesAt) })]
      : [
          describeRecordInPlaceOf(visit, records, row) ?? describeProposalState(visit, row, tables),
          certificate !== null &&
            'yes' in certificate &&
            words.search.votes({ yes: say.number(certificate.yes), no: say.number(certificate.no) }),
          row.decidedBy === 'council' && words.council.bodies.council[0],
          say.end.day(at),
          describeEndIfResolution(visit, tables, key) ?? null,
        ];
  return { id: key, href: `/proposals/${key}`, title, texts: [prose], keywords: protocol ?? '', at, describe };
}

/** Clauses are searched in the reader's language, so protocols have no index. A charter has only so many. */
const listProtocols = (visit: Visit, tables: GovernanceTables): Candidate[] =>
  tables.protocol.list({ limit: MAX_PROTOCOLS }).rows.map(({ key, title, prose, clauses, proposal, enactedAt }) => ({
    // A protocol stands in for the proposal that enacted it, which has the same text.
    id: proposal,
    href: `/protocols/${key}`,
    title,
    texts: [prose, ...clauses.map((clause) => clauseInWords(visit, clause))],
    keywords: key,
    at: enactedAt,
    describe: () => [visit.words.search.inForce({ day: describeStart(visit, listProtocolPhases(tables, key)) })],
  }));

export const finder: Finder = {
  async decisions(visit, wanted) {
    const tables = await readRecordTables(visit);
    const proposals = await findProposals(visit, wanted);
    return [...listProtocols(visit, tables.governance), ...proposals.map((row) => toCandidate(visit, tables, row))];
  },
};
