// Works out each person's role in a case file's entries, such as proposer, complainant or judge.
import { isUuid, type Recorded } from '#kernel';
import type { Words } from '#web/visit.ts';
import type { KeeperEntry } from '#custody';

type Part = keyof Words['caseFiles']['file']['parts'];

/** For each event type: the role that a person played, and the property that holds their id. Voters are left out. */
const PARTS: Readonly<Record<string, readonly [part: Part, property: string]>> = {
  ProposalDrafted: ['proposer', 'actor'],
  ProposalFrozen: ['called', 'actor'],
  PollsClosed: ['closed', 'actor'],
  CouncilVoteRecorded: ['recordedVote', 'by'],
  CouncilVoteConfirmed: ['vouched', 'by'],
  VetoCast: ['vetoed', 'guardian'],
  DisputeOpened: ['complainant', 'by'],
  DisputeJoined: ['complainant', 'by'],
  DisputeAnswered: ['statement', 'by'],
  ArbitersDrawn: ['judge', 'arbiters'],
  ArbiterReplaced: ['judge', 'arbiter'],
  CaseOpened: ['complainant', 'by'],
  CaseStatementAdded: ['statement', 'by'],
  CaseJudgesDrawn: ['judge', 'judges'],
  CaseJudgeReplaced: ['judge', 'judge'],
  LotRegistered: ['intake', 'actor'],
  CustodyOffered: ['offered', 'actor'],
  OfferAccepted: ['accepted', 'actor'],
  DifferenceExplained: ['answered', 'actor'],
  CorrectionProposed: ['corrected', 'proposedBy'],
  CorrectionMade: ['corrected', 'proposedBy'],
  SiphonAttempted: ['refused', 'actor'],
  OfferDenied: ['refused', 'actor'],
};

function listRolesInEvent({ type, actor, data }: Recorded): (readonly [person: string, part: Part])[] {
  const said: Readonly<Record<string, unknown>> = { ...(data as object), actor };
  const keeper = (said['entered'] as KeeperEntry | undefined)?.by;
  if (type === 'CustodyOffered' && keeper) return [[keeper, 'offered']];
  if (type === 'OfferAccepted' && keeper) return [[keeper, 'recorded']];
  if (type === 'CorrectionMade' && said['proposedBy'] !== actor) return [[actor, 'confirmed']];
  // At a table, nobody called or closed the vote.
  if (said['atTable']) return [];
  const found = PARTS[type];
  if (!found) return [];
  const [part, property] = found;
  return [said[property]]
    .flat()
    .filter(isUuid)
    .map((person) => [person, part]);
}

/** Everybody who played a role, in the order in which they took it on. */
export const listPeopleAs = (wanted: Part, entries: readonly Recorded[]): string[] =>
  entries.flatMap(listRolesInEvent).flatMap(([person, part]) => (part === wanted ? person : []));

/** Each person with the roles that they played, in order of first appearance. */
export const listPeopleInvolved = (
  entries: readonly Recorded[],
): (readonly [person: string, parts: readonly Part[]])[] =>
  [...Map.groupBy(entries.flatMap(listRolesInEvent), ([person]) => person)].map(([person, had]) => [
    person,
    [...new Set(had.map(([, part]) => part))],
  ]);
