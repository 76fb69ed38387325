// A phone whose clock is slow would make a fresh alarm look old, and an old one goes no further. So its clock is compared
// with the server's whenever the alarm page is fetched.
import { tryStorage } from '../try-storage.ts';

const KEY = 'alarm-clock';

/** A fast clock is left alone: if it were set in the meantime, the correction would make an alarm look old. */
export function noteServerDate({ headers }: Response): void {
  const slowMs = Date.parse(headers.get('date') ?? '') - Date.now();
  tryStorage((storage) => storage.setItem(KEY, String(slowMs > 0 ? slowMs : 0)));
}

export const correctedNow = (): number => Date.now() + Number(tryStorage((storage) => storage.getItem(KEY)) ?? 0);
