// The form for a line that was typed too high, on a sale's page.
import { AmountField, formatExactQuantity } from '#web/kit/amount.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { InPublishedReport } from '#web/kit/published.tsx';
import { fieldOf } from './lines.form.ts';
import { isSold } from './lines.tsx';
import { listTimesSold, mayCorrectSale, mustWait, needsSecondPerson, type SaleProps } from './sale.ts';
import { nameLine } from './wording.ts';

export function MistypedForm(props: SaleProps) {
  const { visit, sale, lines } = props;
  const { mistyped: words, weights } = visit.words.custody.trade;
  const sold = lines.filter((line) => isSold(line) && line.kind !== 'other');
  const isRefused = sold.some(({ lot }) => visit.refused?.typed.has(fieldOf(lot, 'sent')));
  if (!mayCorrectSale(props) || sold.length === 0 || (mustWait(props) && !isRefused)) return null;
  return (
    <section class="fold no-print">
      <details open={isRefused}>
        <summary>{words.open}</summary>
        <PostForm action={`/sales/${sale}/corrections`}>
          <p class="hint">{words.how}</p>
          {sold.map(({ lot, material, sent, unit }) => (
            <AmountField
              visit={visit}
              name={fieldOf(lot, 'sent')}
              label={words.amount({ line: nameLine(visit, lines, { lot, material }) })}
              hint={words.enteredAs({ amount: formatExactQuantity(visit, { amount: sent, unit }) })}
              unit={unit}
            />
          ))}
          <InPublishedReport visit={visit} at={listTimesSold(props)} />
          <p class="consequence">
            {visit.words.custody.corrections.rest.goesBack} {needsSecondPerson(props) && weights.second}
          </p>
          <div class="acts">
            <button class="btn">{visit.words.custody.corrections.save}</button>
          </div>
        </PostForm>
      </details>
    </section>
  );
}
