// The moments at which protocols and barriers came into force, for going back to them.
import type { Mark } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';

/** More than these of a kind find no room on the core. */
export const MAX_MARKS = 12;

/**
 * For a page of the past. Besides the newest marks of that moment it returns today's, so that choosing a mark does not
 * hide the later ones.
 * @param protocol leaves out all other protocols, and the barriers
 */
export async function loadRuleMarks(visit: Visit, protocol?: string): Promise<Mark[]> {
  if (!visit.isPast) return [];
  const { marks: words } = visit.words.decisions;
  const { milestone } = await visit.readPresent(protocolStatusView);
  const kinds = protocol
    ? [{ about: protocol }]
    : ([{ what: 'protocol-enacted' }, { what: 'barrier-raised' }] as const);
  const newest = [milestone, (await visit.read(protocolStatusView)).milestone].flatMap((table) =>
    kinds.flatMap((where) => table.list({ where, order: 'newest', limit: MAX_MARKS }).rows),
  );
  const rows = [...new Map(newest.map((row) => [row.key, row])).values()];
  return rows.flatMap(({ what, about, title, since, at }) => {
    if (what === 'barrier-raised') return { at: since, title, time: at };
    if (what !== 'protocol-enacted') return [];
    const isFirst = milestone.list({ where: { about }, limit: 1 }).rows[0]?.since === since;
    return { at: since, title: words[isFirst ? 'adopted' : 'changed']({ title }), time: at };
  });
}
