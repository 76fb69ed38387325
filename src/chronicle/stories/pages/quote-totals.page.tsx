// Lets a writer choose the total to quote.
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { sortByName } from '#web/kit/order.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { MASSES, TOTALS, type MaterialTotals, type Totals } from '../index.ts';
import { quoteThisPath } from './quote-this.tsx';
import { formatExactFigure, formatTotalLabel } from './wording.ts';

interface Props {
  readonly visit: Visit;
  readonly totals: Totals;
}

function TotalsList({ visit, totals, of }: Props & { readonly of?: MaterialTotals }) {
  const rows = of
    ? MASSES.filter((mass) => of[mass].amount !== '0' || mass === 'inStock').map((mass) => [mass, of[mass]] as const)
    : TOTALS.map((total) => [total, totals[total]] as const);
  const { position } = visit;
  return (
    <List>
      {rows.map(([subject, figure]) => (
        <ListItem
          title={formatTotalLabel(visit, subject, of?.name ?? null)}
          href={quoteThisPath({ kind: 'total', subject, ...(of && { material: of.material }), position })}
          detail={formatExactFigure(visit, figure)}
        />
      ))}
    </List>
  );
}

export function QuoteTotalsPage({ visit, totals }: Props) {
  const words = visit.words.stories.totals;
  return (
    <div class="slim quote-totals">
      <Headline detail={words.about}>{words.which}</Headline>
      <Section title={words.all}>
        <TotalsList visit={visit} totals={totals} />
      </Section>
      {totals.materials.length > 0 && (
        <Section title={words.byMaterial}>
          {sortByName(totals.materials).map((material) => (
            <details>
              <summary>{material.name}</summary>
              <TotalsList visit={visit} totals={totals} of={material} />
            </details>
          ))}
        </Section>
      )}
    </div>
  );
}
