// The community's totals, each of which a writer can quote.
import { mayWrite } from '../../media/index.ts';
import { MASSES, TOTALS, type MaterialTotals, type Total, type Totals } from '../index.ts';
import { sortByName } from '#web/kit/order.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { quoteThisPath } from './quote-this.tsx';
import { formatExactFigure, formatRoundedFigure, formatTotalLabel } from './wording.ts';
import { Headline } from '#web/kit/headline.tsx';

interface Props {
  readonly visit: Visit;
  readonly totals: Totals;
  readonly isPublic: boolean;
}

function TotalsList({ visit, totals, isPublic, of }: Props & { readonly of?: MaterialTotals }) {
  const { quoting } = visit.words.stories;
  const rows = of
    ? MASSES.filter((mass) => of[mass].amount !== '0' || mass === 'inStock').map((mass) => [mass, of[mass]] as const)
    : TOTALS.map((total) => [total, totals[total]] as const);
  const renderQuoteLink = (subject: Total) => (
    <a
      href={quoteThisPath({ kind: 'total', subject, ...(of && { material: of.material }), position: visit.position })}
      aria-label={`${quoting.title}: ${formatTotalLabel(visit, subject, of?.name ?? null)}`}
    >
      {quoting.title}
    </a>
  );
  const canQuote = isPublic && mayWrite(visit);
  return (
    <dl class="totals">
      {rows.map(([total, figure]) => (
        <div>
          <dt>{formatTotalLabel(visit, total, null)}</dt>
          <dd class="figure" title={formatExactFigure(visit, figure)}>
            {formatRoundedFigure(visit, figure)}
          </dd>
          {canQuote && <dd class="no-print">{renderQuoteLink(total)}</dd>}
        </div>
      ))}
    </dl>
  );
}

export function TotalsPage(props: Props) {
  const { visit, totals, isPublic } = props;
  const words = visit.words.stories.totals;
  return (
    <>
      <Headline detail={words.about}>{words.title}</Headline>
      {!isPublic && (
        <p>
          {words.notPublic} <a href="/charter#publicity">{visit.words.media.seeRule}</a>
        </p>
      )}
      <div class="lead">
        <Section title={words.all}>
          <TotalsList {...props} />
        </Section>
        {totals.materials.length > 0 && (
          <Section title={visit.words.documentaries.report.byMaterial}>
            {sortByName(totals.materials).map((material) => (
              <details>
                <summary>{material.name}</summary>
                <TotalsList {...props} of={material} />
              </details>
            ))}
          </Section>
        )}
      </div>
    </>
  );
}
