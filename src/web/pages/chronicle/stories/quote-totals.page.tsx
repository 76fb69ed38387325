// Lets a writer choose the total to quote.
import { FIGURE_UNITS } from '#custody';
import { defined } from '#kernel';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { sortByName } from '#web/kit/order.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { FiguresSoFar } from '#chronicle/dashboards';
import { pickTotal, QUOTABLE_AMOUNTS, QUOTABLE_COUNTS, type QuotedTotal } from '#chronicle/stories';
import { quoteThisPath } from './quote-this.tsx';
import { formatExactFigure, formatQuoteTitle } from './wording.ts';

interface Props {
  readonly visit: Visit;
  readonly figures: FiguresSoFar;
}

/** Leaves out most zeros. */
const isWorthQuoting = ({ materialName, total, figure }: QuotedTotal): boolean =>
  typeof figure === 'number' ||
  figure.amount !== '0' ||
  (materialName === null ? figure.unit === 'KGM' : total === 'inStock');

function TotalsList({ visit, figures, material }: Props & { readonly material?: string }) {
  const asked = [
    ...QUOTABLE_AMOUNTS.flatMap((subject) => FIGURE_UNITS.map((unit) => ({ subject, unit }))),
    ...QUOTABLE_COUNTS.map((subject) => ({ subject })),
  ].map((one) => ({ ...one, ...defined({ material }) }));
  const renderItem = (one: (typeof asked)[number]) => {
    const total = pickTotal(figures, one);
    if (!total || !isWorthQuoting(total)) return null;
    const href = quoteThisPath({ kind: 'total', ...one, position: visit.position });
    const title = formatQuoteTitle(visit, { kind: 'total', original: total });
    return <ListItem title={title} href={href} detail={formatExactFigure(visit, total.figure)} />;
  };
  return <List>{asked.map(renderItem)}</List>;
}

export function QuoteTotalsPage({ visit, figures }: Props) {
  const words = visit.words.stories.totals;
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
