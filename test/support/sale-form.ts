// Fills in the form for selling as a keeper does who opened it from a lot's page.
import type { Browser } from './plain-browser.ts';

/** @param lot its id, or its page's path */
export function sellOnPage(browser: Browser, lot: string, { amount, purpose, ...fields }: Record<string, string>) {
  const line = Object.entries({ chosen: 'on', amount, purpose }).filter(([, value]) => value !== undefined);
  const named = line.map(([field, value]) => [`lines.${lot.slice(-36)}.${field}`, value]);
  return browser.send('/sales', { ...fields, ...Object.fromEntries(named) });
}

/** Sells, and returns the path of the sold lot's page. */
export async function soldOnPage(...sale: Parameters<typeof sellOnPage>): Promise<string> {
  const { location } = await sellOnPage(...sale);
  return `/lots/${JSON.parse((await sale[0].open(location!.replace(/(\?|$)/, '.json$1'))).html).lines[0].lot}`;
}
