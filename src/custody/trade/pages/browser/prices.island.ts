// Shows each line's value and the total while they are typed, so that a price per tonne is not taken for one per kilogram.
import { parseAmount } from '#web/kit/typed-amount.ts';
import { decimalsOf, formatMoneyIn, roundProduct } from '../../money.ts';

const total = document.getElementById('total');
const form = total?.closest('form');
const locale = total?.dataset['locale'] ?? 'en';

const inputIn = (line: Element, field: string, state = '') =>
  line.querySelector<HTMLInputElement>(`[name$=".${field}"]${state}`);
const isShown = (element: HTMLElement): boolean => element.offsetParent !== null;

function valueOf(line: HTMLElement, places: number): string | undefined {
  const typed = inputIn(line, 'amount')?.value.trim();
  const amount = typed ? parseAmount(typed, locale) : line.dataset['amount'];
  const price = parseAmount(inputIn(line, 'price')?.value ?? '', locale);
  const factor = inputIn(line, 'per', ':checked')?.dataset['factor'];
  return price && amount && roundProduct(factor ? [price, amount, factor] : [price], places);
}

function showValues(): void {
  // What the buyer refused is in the weight but not in the value, so only the service can work that out.
  if (!form || !total || form.querySelector('[data-refused]')) return;
  const currency = form.querySelector<HTMLSelectElement>('#currency')?.value ?? '';
  const places = decimalsOf(currency);
  const show = (within: Element, amount: string | undefined) => {
    const plain = Number(amount).toLocaleString(locale, { minimumFractionDigits: places });
    const output = within.querySelector('output');
    if (output)
      output.value = amount === undefined ? '' : currency ? formatMoneyIn(locale, { amount, currency }) : plain;
  };
  let smallestUnits = 0n;
  for (const line of form.querySelectorAll<HTMLElement>('[data-amount]')) {
    const value = inputIn(line.parentElement ?? line, 'chosen')?.checked === false ? undefined : valueOf(line, places);
    smallestUnits += BigInt(value?.replace('.', '') ?? 0);
    show(line, value);
  }
  total.hidden = smallestUnits === 0n;
  show(total, roundProduct([String(smallestUnits)], places, String(10 ** places)));
}

/** Ticking a lot, or choosing a new buyer, opens the keyboard for what comes next. */
function focusNextField({ target }: Event): void {
  if (target instanceof HTMLInputElement && target.type === 'checkbox' && target.checked)
    inputIn(target.parentElement ?? target, 'amount')?.focus();
  if (target instanceof HTMLSelectElement && target.value === ':new') document.getElementById('newParty')?.focus();
}

/** A phone's "next" key must not send a sale that has only its first line. */
function moveOnAtEnter(event: KeyboardEvent): void {
  const { key, target } = event;
  if (key !== 'Enter' || !(target instanceof HTMLInputElement) || target.type === 'search') return;
  event.preventDefault();
  const numbers = [...(form?.querySelectorAll<HTMLInputElement>('[inputmode]') ?? [])].filter(isShown);
  const next = numbers[numbers.indexOf(target) + 1];
  if (next) next.focus();
  else target.blur();
  next?.select();
}

function showRequestsOfBuyer(): void {
  const buyer = form?.querySelector<HTMLSelectElement>('[name=to]')?.value;
  for (const tick of form?.querySelectorAll<HTMLElement>('[data-buyer]') ?? [])
    tick.hidden = tick.dataset['buyer'] !== buyer;
}

form?.addEventListener('change', showRequestsOfBuyer);
form?.addEventListener('input', showValues);
form?.addEventListener('change', focusNextField);
form?.addEventListener('keydown', moveOnAtEnter);
showValues();
showRequestsOfBuyer();
