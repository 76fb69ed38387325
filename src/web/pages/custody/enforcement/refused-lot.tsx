// When an action on several lots is rejected, says which lot caused it.
import type { Visit } from '#web/visit.ts';
import { formatLotName } from '../lots/naming.ts';

export function RefusedLotNotice({ visit }: { readonly visit: Visit }) {
  const lot = visit.refused?.rejection.details['lot'];
  return typeof lot === 'string' ? (
    <p class="err">{visit.words.custody.counts.refusedFor({ lot: formatLotName(visit, lot) })}</p>
  ) : null;
}
