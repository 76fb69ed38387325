// Shows each line's value and the total while they are typed, so that a price per tonne is not taken for one per kilogram.
import type { Unit } from '#kernel';
import { marksOfPrice, parseAmount, parseAmountIn } from '#web/kit/typed-amount.ts';
import { decimalsOf, formatMoneyIn, placesOfPrice, roundProduct } from '#custody/trade/money.ts';

const total = document.getElementById('total');
const form = total?.closest('form');
const locale = total?.dataset['locale'] ?? 'en';

const inputIn = (line: Element, field: string, state = '') =>
  line.querySelector<HTMLInputElement>(`[name$=".${field}"]${state}`);
const isShown = (element: HTMLElement): boolean => element.offsetParent !== null;

/** What was typed, or the reading of it that has been chosen. */
function textOf(input: HTMLInputElement | null): string | undefined {
  const typed = input?.value.trim();
  const answer = input?.parentElement?.querySelector<HTMLInputElement>(':checked');
  return answer?.name.endsWith(`=${typed}`) ? answer.value : typed;
}

/** Undefined without a price, and null if a figure cannot be read. */
function valueOf(line: HTMLElement, currency: string): string | null | undefined {
  const [typedAmount, typedPrice] = ['amount', 'price'].map((field) => textOf(inputIn(line, field)));
  const unit = line.dataset['unit'] as Unit;
  const per = inputIn(line, 'per', ':checked');
  const amount = typedAmount ? parseAmountIn(unit, typedAmount, locale) : line.dataset['amount'];
  const marks = marksOfPrice(currency, per?.value, locale);
  const price = typedPrice && parseAmount(typedPrice, locale, marks, placesOfPrice(currency, per?.value));
  if (!amount || (typedPrice && !price)) return null;
  const factor = per?.dataset['factor'];
  return price ? roundProduct(factor ? [price, amount, factor] : [price], decimalsOf(currency)) : undefined;
}

function showValues(): void {
  // What the buyer refused or gave back is in the weight but not in the value, so only the service can work that out.
  if (!form || !total || form.querySelector('[data-reduced]')) return;
  const currency = form.querySelector<HTMLSelectElement>('#currency')?.value ?? '';
  const places = decimalsOf(currency);
  const format = (amount: string): string =>
    currency
      ? formatMoneyIn(locale, { amount, currency })
      : Number(amount).toLocaleString(locale, { minimumFractionDigits: places });
  let smallestUnits = 0n;
  let isWhole = true;
  for (const line of form.querySelectorAll<HTMLElement>('[data-amount]')) {
    const value =
      inputIn(line.parentElement ?? line, 'chosen')?.checked === false ? undefined : valueOf(line, currency);
    smallestUnits += BigInt(value?.replace('.', '') ?? 0);
    isWhole &&= value !== null;
    show(line, value === null ? (total.dataset['unread'] ?? '') : value ? format(value) : '');
  }
  total.hidden = smallestUnits === 0n;
  const sum = format(roundProduct([String(smallestUnits)], places, String(10 ** places)));
  show(total, isWhole ? sum : `${sum} ${total.dataset['partial']}`);
}

function show(within: Element, text: string): void {
  const output = within.querySelector('output');
  if (output) output.value = text;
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
