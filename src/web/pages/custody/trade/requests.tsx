// Lets a sale fill its buyer's open requests.
import { type CustodyTables, listRequests, requestById } from '#custody';
import { dimensionOf, isPositive, subtract, type Quantity } from '#kernel';
import { parseAmount } from '#web/kit/typed-amount.ts';
import type { Visit } from '#web/visit.ts';
import { outstandingQuantity } from '../handovers/requested-loads.tsx';
import { partiesReaderActsFor } from '../lots/handled-parties.ts';
import { describeRequestedMaterial } from '../lots/requests.ts';
import { typedIn, type PricedLine } from './lines.form.ts';

const MAX_REQUESTS = 200;

/** A tick for each open request. The script hides those of other buyers, and the service ignores them. */
export function RequestsToFill({ visit, tables }: { readonly visit: Visit; readonly tables: CustodyTables }) {
  const requests = partiesReaderActsFor(visit).flatMap(
    (holder) => listRequests(tables, visit.viewer, { holder, state: 'open', limit: MAX_REQUESTS }).rows,
  );
  return requests.toReversed().map((request) => {
    const name = `fills.${request.key}`;
    const rest = outstandingQuantity({ visit, tables, request });
    const goods = describeRequestedMaterial(visit, tables, request);
    const isTicked = visit.submittedNames.length === 0 || typedIn(visit, name) !== undefined;
    return (
      <label class="tick-box fills" data-buyer={request.party}>
        {/* The amount is posted, so that a form which is sent again makes the same command. */}
        <input type="checkbox" name={name} value={rest?.amount ?? '0'} checked={isTicked} />
        {visit.words.custody.trade.sell.fills({
          buyer: visit.name(request.party),
          goods,
          day: visit.say.day(request.requestedAt),
        })}
      </label>
    );
  });
}

interface Answer {
  readonly request: string;
  readonly moreToCome?: true;
}

/** Which request each lot's line answers. Lines fill a ticked request in their order, until it is met. */
export function assignRequests(visit: Visit, tables: CustodyTables, buyer: string, lines: readonly PricedLine[]) {
  const answers = new Map<string, Answer>();
  for (const name of visit.submittedNames.filter((one) => one.startsWith('fills.'))) {
    const request = requestById(tables, visit.viewer, name.slice('fills.'.length));
    if (request?.party !== buyer) continue;
    const { key, material, unit, lot: asked } = request;
    const amount = parseAmount(typedIn(visit, name) ?? '', 'en');
    let rest: Quantity | undefined = unit && amount ? { amount, unit } : undefined;
    for (const { lot, quantity } of lines.filter((line) => line.material === material)) {
      if (answers.has(lot) || (asked ?? lot) !== lot) continue;
      rest = rest && dimensionOf(rest.unit) === dimensionOf(quantity.unit) ? subtract(rest, quantity) : undefined;
      const moreToCome = rest !== undefined && isPositive(rest);
      answers.set(lot, { request: key, ...(moreToCome && { moreToCome }) });
      if (!moreToCome) break;
    }
  }
  return answers;
}
