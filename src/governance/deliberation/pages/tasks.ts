// Asks members to support the proposals that wait to be admitted.
import { proposalsAwaitingAdmission, protocolStatusView, sponsorKey, sponsorsView } from '#governance';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';

const MOST = 100;

/** Stewards get none, because they are asked to admit the same proposals. */
export async function sponsorshipTasks(visit: Visit): Promise<Task[]> {
  const { person, parties, member, roles } = visit.viewer;
  if (person === undefined || !member || roles.includes('steward')) return [];
  const [tables, { sponsor }] = await Promise.all([visit.read(protocolStatusView), visit.read(sponsorsView)]);
  const { needsSupport } = visit.words.decisions;
  return proposalsAwaitingAdmission(tables, { person, parties }, MOST)
    .filter(({ key, textRevision }) => sponsor.get(sponsorKey(key, person))?.textRevision !== textRevision)
    .map(({ key, title }) => ({
      kind: 'sponsorships',
      urgency: 'low',
      title: needsSupport.title({ title }),
      action: needsSupport.act,
      href: `/proposals/${key}`,
    }));
}
