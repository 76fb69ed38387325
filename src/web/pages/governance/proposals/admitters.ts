// Which stewards can move a proposal on, and what it needs if none can.
import { listActiveStewards, requiredSponsors } from '#community';
import type { Visit } from '#web/visit.ts';
import { formatNames } from '#web/kit/members.ts';
import { mustStandAside } from '#governance/protocol-status/awaiting.queries.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';

/** The active stewards, except any who must stand aside. */
export const impartialStewardsOf = ({ people, community }: Visit, row: ProposalRow): string[] =>
  listActiveStewards(people).filter((person) => !mustStandAside(row, { person, parties: [] }, community?.rules ?? {}));

export const admittersOf = (visit: Visit, row: ProposalRow): string[] =>
  impartialStewardsOf(visit, row).filter((one) => one !== row.proposer);

/** The stewards who can take the next step, which is to admit the proposal or to start its vote. */
export const listNextStewards = (visit: Visit, row: ProposalRow): string[] =>
  row.state === 'submitted' ? admittersOf(visit, row) : impartialStewardsOf(visit, row);

/** Says who can take the next step, for a reader who cannot. */
export function describeNextStewards(visit: Visit, row: ProposalRow, text: (who: { names: string }) => string) {
  const { person, roles } = visit.viewer;
  const { notOwn, nobody } = visit.words.decisions.whoCan;
  const others = listNextStewards(visit, row).filter((one) => one !== person);
  const who = others.length > 0 && text({ names: formatNames(visit, others, 'disjunction') });
  if (row.state !== 'submitted') return who ? [who] : [];
  const isOwn = row.proposer === person && roles.includes('steward');
  return [...(isOwn ? [notOwn] : []), who || nobody];
}

/** The stewards are the council, so whoever would undo its decision is told the way past them. */
export const describeAdmission = ({ words: { decisions }, community }: Visit, curbsCouncil: boolean): string =>
  curbsCouncil
    ? `${decisions.step.admission} ${decisions.sponsorHint({ needed: requiredSponsors(community?.rules ?? {}) })}`
    : decisions.step.admission;

/** Says how much support the proposal needs. Undefined if a steward can admit it. */
export const describeSupportNeeded = (visit: Visit, row: ProposalRow): string | undefined =>
  admittersOf(visit, row).length === 0
    ? visit.words.decisions.step.support({ count: requiredSponsors(visit.community?.rules ?? {}) })
    : undefined;
