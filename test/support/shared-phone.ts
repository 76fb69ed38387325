// A browser without JavaScript that several people share. It sends forms with the hidden fields that their pages have.
import { Browser, browserOf, fieldsOfLink, signInUrl, type PageSeen } from './plain-browser.ts';
import type { ServiceHere } from './service.ts';

type Fields = Record<string, string>;

export const newPin = (pin: string, again = pin): Fields => ({ 'new-pin': pin, 'new-pin-again': again });

/** The hidden fields of the page's first form with this action. */
export function hiddenFields({ html, text }: PageSeen, action: string): Fields {
  const form = html.split('<form ').find((one) => one.startsWith(`method="post" action="${action}"`));
  if (form === undefined) throw new Error(`no form for ${action} in: ${text}`);
  const inputs = form.split('</form>', 1)[0]!.matchAll(/<input type="hidden" name="([^"]+)"(?: value="([^"]*)")?/g);
  return Object.fromEntries([...inputs].map(([, name, value = '']) => [name, value.replaceAll('&amp;', '&')]));
}

export class SharedBrowser extends Browser {
  /** Each PIN by its person. The first of them owns the phone, and the last is using it. */
  static async of(here: ServiceHere, pins: Fields): Promise<SharedBrowser> {
    const [[owner, pin], ...others] = Object.entries(pins) as [[string, string], ...[string, string][]];
    const phone = SharedBrowser.with(here.url, (await browserOf(here, owner)).cookie);
    await phone.send('/phone/sharing', { ...newPin(pin), 'isOwner:boolean': 'on' });
    for (const [person, own] of others) await phone.add(here, person, own);
    return phone;
  }

  static with(url: string, cookie: string, headers?: Fields): SharedBrowser {
    return Object.assign(new SharedBrowser(url, headers), { cookie });
  }

  add(here: ServiceHere, person: string, pin: string): Promise<PageSeen> {
    return this.send('/sign-in', { ...fieldsOfLink(signInUrl(here, person)), ...newPin(pin) });
  }

  async submit(page: PageSeen | string, action: string, fields: Fields = {}): Promise<PageSeen> {
    const seen = typeof page === 'string' ? await this.open(page) : page;
    return this.send(action, { ...hiddenFields(seen, action), ...fields });
  }

  async unlock(person: string, pin: string): Promise<PageSeen> {
    await this.lock();
    return this.submit(`/phone/people/${person}`, '/phone', { pin });
  }

  lock(): Promise<PageSeen> {
    return this.send('/phone/lock');
  }

  /** Who a page is shown to: a person's id, or `nobody`. */
  async reader(): Promise<string | undefined> {
    return /data-reader="([^"]+)"/.exec((await this.open('/charter')).html)?.[1];
  }
}
