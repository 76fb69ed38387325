// The entries since the last payday that changed the past of a member's materials. They name no member.
import type { PastChange, PaydayTerms, Statement } from '#custody/paydays/payday.events.ts';
import type { Visit } from '#web/visit.ts';
import { materialNameOf, sortByMaterial } from '../trade/wording.ts';
import { formatEarlierDay } from './statement-wording.ts';

export type WordedChange = PastChange & { readonly text: string };

/** Words the changes once for all of a payday's statements, in the order of their materials. */
export function wordChanges(visit: Visit, terms: PaydayTerms, changes: readonly PastChange[]): WordedChange[] {
  const words = visit.words.custody.paydays.statement.changes;
  return sortByMaterial(visit, changes).map((change) => {
    const { kind, days, moreDays = 0 } = change;
    const listed = days.map((day) => formatEarlierDay(visit, terms, day));
    if (moreDays > 0) listed.push(words.moreDays({ count: moreDays }));
    return { ...change, text: words.kinds[kind]({ days: visit.say.list(listed), count: days.length + moreDays }) };
  });
}

/** An amount is shared among the weighed loads of all materials, so any of them can change a member's share. */
const changesShares = ({ kind, unit }: PastChange): boolean =>
  unit === 'KGM' && (kind === 'load-corrected' || kind === 'load-moved');

interface Props {
  readonly visit: Visit;
  readonly changes: readonly WordedChange[];
  readonly statement: Statement;
}

export function PastChanges({ visit, changes, statement: { goods, pay } }: Props) {
  const words = visit.words.custody.paydays.statement.changes;
  const corrections = pay.flatMap((one) => one.corrections ?? []);
  const own = new Set([...goods, ...corrections].flatMap(({ material }) => material ?? []));
  const hasCorrectedShare = corrections.some(({ material }) => material === undefined);
  const listOwnProducts = ({ products = [] }: PastChange) => products.filter((product) => own.has(product));
  const isRelevant = (change: PastChange) =>
    own.has(change.material) || listOwnProducts(change).length > 0 || (hasCorrectedShare && changesShares(change));
  const byMaterial = Map.groupBy(changes.filter(isRelevant), ({ material }) => material);
  if (byMaterial.size === 0) return null;

  function nameSource(source: string, ofSource: readonly PastChange[]): string {
    const material = materialNameOf(visit, { material: source });
    const products = new Set(ofSource.flatMap(listOwnProducts)).difference(new Set([source]));
    const names = Array.from(products, (product) => materialNameOf(visit, { material: product }));
    return names.length > 0 ? words.madeInto({ material, products: visit.say.list(names) }) : material;
  }

  return (
    <>
      <h3>{words.title}</h3>
      <dl class="past-changes">
        {Array.from(byMaterial, ([material, ofMaterial]) => (
          <div>
            <dt>{nameSource(material, ofMaterial)}</dt>
            {Array.from(new Set(ofMaterial.map(({ text }) => text)), (text) => (
              <dd>{text}</dd>
            ))}
          </div>
        ))}
      </dl>
    </>
  );
}
