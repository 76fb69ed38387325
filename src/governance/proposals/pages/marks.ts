// The moments at which protocols and barriers came into force, for going back to them.
import type { Mark } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { protocolStatusView } from '../../protocol-status/protocol-status.view.ts';

/** More than these of a kind find no room on the core. */
export const MAX_MARKS = 12;

/**
 * They are today's, so that choosing one does not hide the later ones. Only a page of the past shows them.
 * @param protocol leaves out all other protocols, and the barriers
 */
export async function loadRuleMarks(visit: Visit, protocol?: string): Promise<Mark[]> {
  if (!visit.isPast) return [];
  const { marks: words } = visit.words.decisions;
  const { milestone } = await visit.readPresent(protocolStatusView);
  const list = (where: Parameters<typeof milestone.count>[0] & {}) =>
    milestone.list({ where, order: 'newest', limit: MAX_MARKS }).rows;
  const rows = protocol
    ? list({ about: protocol })
    : [...list({ what: 'protocol-enacted' }), ...list({ what: 'barrier-raised' })];
  return rows.flatMap(({ what, about, title, since, at }) => {
    const isFirst = milestone.list({ where: { about }, limit: 1 }).rows[0]?.since === since;
    const kind =
      what === 'protocol-enacted' ? (isFirst ? 'adopted' : 'changed') : what === 'barrier-raised' && 'barrier';
    return kind ? { at: since, title: words[kind]({ title }), time: at } : [];
  });
}
