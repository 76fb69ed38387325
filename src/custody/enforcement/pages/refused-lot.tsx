// When an action on several lots is rejected, says which lot caused it.
import { lotNumberOf } from '#custody';
import type { Visit } from '#web/visit.ts';
import { formatLotNumber } from '../../lots/pages/naming.ts';

export const formatLotName = ({ words }: Visit, lot: string): string =>
  words.materials.number({ number: formatLotNumber(lotNumberOf(lot)) });

export function RefusedLotNotice({ visit }: { readonly visit: Visit }) {
  const lot = visit.refused?.rejection.details['lot'];
  return typeof lot === 'string' ? (
    <p class="err">{visit.words.custody.counts.refusedFor({ lot: formatLotName(visit, lot) })}</p>
  ) : null;
}
