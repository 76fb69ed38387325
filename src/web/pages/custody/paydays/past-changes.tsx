// The entries since the last payday that changed the past of a member's materials. They name no member.
import { pickOwnChanges } from '#custody/paydays/own-statements.ts';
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

interface Props {
  readonly visit: Visit;
  readonly changes: readonly WordedChange[];
  readonly statement: Statement;
}

export function PastChanges({ visit, changes, statement }: Props) {
  const words = visit.words.custody.paydays.statement.changes;
  const own = new Set(statement.goods.map(({ material }) => material));
  const listOwnProducts = ({ products = [] }: PastChange) => products.filter((product) => own.has(product));
  const byMaterial = Map.groupBy(pickOwnChanges(changes, statement), ({ material }) => material);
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
