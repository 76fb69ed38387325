// What heaps add to a lot's page.
import { heapsView, isMixed } from '#custody/heaps';
import { isPositive } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { StockParts, Link } from '../lots/custody-pages.ts';
import { changePath, GROUPS, type ChangeForm } from './change.form.ts';
import { EarlierEntries } from './emptied.page.tsx';
import { loadLotSituation, possibleChanges } from './possible-changes.ts';
import { MergedIntoNotice } from './successor.page.tsx';
import { TheftNotice } from './thefts.page.tsx';

/** One link per group of forms, linking to the first form in the group that the reader can use. */
function changeLinks(
  {
    words: {
      custody: { heaps },
    },
  }: Visit,
  lot: string,
  possible: readonly ChangeForm[],
): Link[] {
  return GROUPS.flatMap((group) => {
    const [first, second] = group.filter((change) => possible.includes(change));
    if (first === undefined) return [];
    const ofGroup = first === 'split' ? heaps.rearrange : heaps.writeOff;
    return { href: changePath(lot, first), text: second === undefined ? heaps.forms[first].title : ofGroup };
  });
}

export const heapsParts: StockParts = {
  async onLot(visit, lot, tables) {
    const heaps = await visit.read(heapsView);
    const situation = await loadLotSituation(visit, lot);
    const { theft, isEmptied } = situation;
    const missing = theft && isPositive(theft.missing) ? TheftNotice({ visit, theft }) : undefined;
    const possible = possibleChanges(visit, lot, situation);
    return {
      links: changeLinks(visit, lot.key, possible),
      section: isEmptied && possible.includes('taken') ? EarlierEntries({ visit, lot, possible }) : undefined,
      notice: lot.mergedInto === null ? missing : MergedIntoNotice({ visit, tables, lot }),
      isMixed: isMixed(heaps, lot.key),
    };
  },
};
