// One material on a statement, as a sum from what waited last time to what waits now.
import type { PaydayTerms, StatementGoods } from '#custody/paydays/payday.events.ts';
import { placesOf } from '#custody/trade/money.ts';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { formatMoney, materialNameOf } from '../trade/wording.ts';
import { Figure, WEIGHED_PLACES } from './figure.tsx';
import { formatListPrice } from './statement-wording.ts';

/** The figures between `waited` and `waiting`, in their order, and whether each adds to what waits. */
const MOVEMENTS = [
  ['unpricedBefore', true],
  ['brought', true],
  ['corrected', true],
  ['made', true],
  ['paidAtOnce', false],
  ['used', false],
  ['sold', false],
  ['soldEarlier', false],
  ['back', true],
  ['lost', false],
  ['unpriced', false],
] as const;

type Movement = (typeof MOVEMENTS)[number][0];

interface Props {
  readonly visit: Visit;
  readonly terms: PaydayTerms;
  readonly goods: StatementGoods;
}

interface Line {
  readonly label: string;
  readonly note?: string | undefined;
  readonly sign?: '+' | '−' | undefined;
  readonly amount: string;
}

function writeNote({ visit, terms, goods }: Props, movement: Movement): string | undefined {
  const { notes } = visit.words.custody.paydays.statement.goods;
  const { unit, late, fetched } = goods;
  if (movement === 'unpriced') return notes.unpriced;
  if (movement === 'sold') return fetched && notes.fetched({ amount: formatMoney(visit, ...fetched) });
  if (movement === 'brought') return late && notes.late({ amount: formatExactQuantity(visit, { amount: late, unit }) });
  const price = movement === 'paidAtOnce' ? formatListPrice(visit, terms, goods) : undefined;
  return price && notes.price({ price });
}

/** A member looks for what she brought and what was sold. But "Sold 0" would contradict another line about sales. */
const isShownAtZero = (movement: Movement, { soldEarlier, unpriced }: StatementGoods): boolean =>
  movement === 'brought' || (movement === 'sold' && !soldEarlier && !unpriced);

function listMovements(props: Props): Line[] {
  const words = props.visit.words.custody.paydays.statement.goods;
  const reversed: Partial<Record<Movement, string>> = words.reversed;
  // What was corrected away, or is another member's now, never waited again.
  const labels = props.goods.corrected?.startsWith('-') ? { ...words, back: words.takenOut } : words;
  return MOVEMENTS.flatMap(([movement, adds]) => {
    const figure = props.goods[movement];
    if (!figure && !isShownAtZero(movement, props.goods)) return [];
    const isReversed = figure?.startsWith('-') ?? false;
    const sign = adds === isReversed ? '−' : '+';
    return {
      label: (isReversed && reversed[movement]) || labels[movement],
      note: writeNote(props, movement),
      sign: figure ? sign : undefined,
      amount: figure?.replace('-', '') ?? '0',
    };
  });
}

/** The class that keeps room for the longest decimals. */
function findAlignment(lines: readonly Line[]): string | undefined {
  const places = Math.max(...lines.map(({ amount }) => placesOf(amount)));
  if (places === 0) return undefined;
  return places > WEIGHED_PLACES ? 'to-millionths' : 'to-thousandths';
}

export function GoodsSum(props: Props) {
  const { visit, goods } = props;
  const words = visit.words.custody.paydays.statement.goods;
  const total = { label: words.waiting, amount: goods.waiting ?? '0' };
  const lines: Line[] = [{ label: words.waited, amount: goods.waited ?? '0' }, ...listMovements(props), total];
  const alignment = findAlignment(lines);
  return (
    <table class={alignment}>
      <caption>{materialNameOf(visit, goods)}</caption>
      <tbody>
        {lines.map((line) => (
          <tr class={line === total ? 'total' : undefined}>
            <th scope="row">
              {line.label} {line.note && <small>{line.note}</small>}
            </th>
            <td class="n">
              {line.sign}
              <Figure visit={visit} amount={line.amount} unit={goods.unit} isAligned={alignment !== undefined} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
