// Lets a writer choose the total to quote.
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { sortByName } from '#web/kit/order.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { FiguresSoFar } from '../../dashboards/index.ts';
import { pickTotal, QUOTABLE_AMOUNTS, QUOTABLE_COUNTS, type QuotedTotal } from '../index.ts';
import { quoteThisPath } from './quote-this.tsx';
import { formatExactFigure, formatTotalLabel } from './wording.ts';

interface Props {
  readonly visit: Visit;
  readonly figures: FiguresSoFar;
}

const isWorthQuoting = ({ materialName, total, figure }: QuotedTotal): boolean =>
  materialName === null || total === 'inStock' || (typeof figure !== 'number' && figure.amount !== '0');

function TotalsList({ visit, figures, ...of }: Props & { readonly material?: string }) {
  const totals = [...QUOTABLE_AMOUNTS, ...QUOTABLE_COUNTS].flatMap(
    (subject) => pickTotal(figures, { subject, ...of }) ?? [],
  );
  return (
    <List>
      {totals.filter(isWorthQuoting).map(({ total: subject, materialName, figure }) => (
        <ListItem
          title={formatTotalLabel(visit, subject, materialName)}
          href={quoteThisPath({ kind: 'total', subject, ...of, position: visit.position })}
          detail={formatExactFigure(visit, figure)}
        />
      ))}
    </List>
  );
}

export function QuoteTotalsPage({ visit, figures }: Props) {
  const words = visit.words.stories.totals;
  // A material is quoted in the first of its units.
  const materials = [...new Map(figures.materials.map((one) => [one.material, one])).values()];
  return (
    <div class="slim quote-totals">
      <Headline detail={words.about}>{words.which}</Headline>
      <Section title={words.all}>
        <TotalsList visit={visit} figures={figures} />
      </Section>
      {materials.length > 0 && (
        <Section title={words.byMaterial}>
          {sortByName(materials).map(({ material, name }) => (
            <details>
              <summary>{name}</summary>
              <TotalsList visit={visit} figures={figures} material={material} />
            </details>
          ))}
        </Section>
      )}
    </div>
  );
}
