// How a correction on a statement follows from what the member's part was, and what it is now.
import type { CorrectedPart, PaydayTerms, StatementCorrection } from '#custody/paydays/payday.events.ts';
import type { Visit } from '#web/visit.ts';
import { formatMoney } from '../trade/wording.ts';
import { negate } from './amounts.tsx';
import { Figure } from './figure.tsx';
import { nameCorrection } from './statement-wording.ts';

const NO_PART: CorrectedPart = { quantity: '0', amount: '0' };

interface Props {
  readonly visit: Visit;
  readonly terms: PaydayTerms;
  readonly currency: string;
  readonly correction: StatementCorrection;
}

export function CorrectionSum({ visit, terms, currency, correction }: Props) {
  const words = visit.words.custody.paydays.statement.correction;
  const { unit = 'KGM', before = NO_PART, after = NO_PART, costs = '0' } = correction;
  const renderLine = (label: string, amount: string, quantity?: string) => (
    <>
      <th scope="row">
        {label}{' '}
        {quantity && (
          <span class="n">
            <Figure visit={visit} amount={quantity} unit={unit} />
          </span>
        )}
      </th>
      <td class="n">{formatMoney(visit, { amount, currency })}</td>
    </>
  );
  return (
    <table>
      <caption>{nameCorrection(visit, terms, correction)}</caption>
      <tbody>
        <tr>{renderLine(words.after, after.amount, after.quantity)}</tr>
        <tr>{renderLine(words.before, negate(before.amount), before.quantity)}</tr>
        {Number(costs) !== 0 && <tr>{renderLine(Number(costs) > 0 ? words.costs : words.costsBack, negate(costs))}</tr>}
        <tr class="total">{renderLine(words.amount, correction.amount)}</tr>
      </tbody>
    </table>
  );
}
