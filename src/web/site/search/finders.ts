// Asks every feature's finder for candidates.
import type { Candidate, Finder, Group, Wanted } from '#web/finder.ts';
import { finder as storiesFinder } from '#web/pages/chronicle/stories/finder.ts';
import { finder as membershipFinder } from '#web/pages/community/membership/finder.ts';
import { finder as partiesFinder } from '#web/pages/community/parties/finder.ts';
import { finder as lotsFinder } from '#web/pages/custody/lots/finder.ts';
import { finder as incidentsFinder } from '#web/pages/defence/incidents/finder.ts';
import { finder as mandatesFinder } from '#web/pages/governance/mandates/finder.ts';
import { finder as proposalsFinder } from '#web/pages/governance/proposals/finder.ts';
import { finder as sessionsFinder } from '#web/pages/governance/sessions/finder.ts';
import { finder as casesFinder } from '#web/pages/history/cases/finder.ts';
import type { Visit } from '#web/visit.ts';

const FINDERS: readonly Finder[] = [
  proposalsFinder,
  mandatesFinder,
  sessionsFinder,
  lotsFinder,
  membershipFinder,
  partiesFinder,
  casesFinder,
  incidentsFinder,
  storiesFinder,
];

export async function findCandidates(visit: Visit, group: Group, wanted: Wanted): Promise<Candidate[]> {
  const lists = await Promise.all(FINDERS.map(async (finder) => finder[group]?.(visit, wanted) ?? []));
  return lists.flat();
}
