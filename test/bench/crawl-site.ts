// A repeated example as the crawl sees it: a running service, and the people who read from it.
import { setTimeout as sleep } from 'node:timers/promises';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExampleCast } from '#http';
import { LENT_LOT } from './beyond-the-story.ts';
import { idOf } from './history.ts';
import { issuerOf, startProduct, type Running } from './product.ts';

/** The service's clock goes on from the story's end, in January 2028. */
const TOKENS_END = '2029-01-01T00:00:00.000Z';
const PICTURE = new URL('../../story/pictures/canopy.webp', import.meta.url);
const SOON = '2028-01-20T10:00:00Z';
const LATER = '2028-01-20T16:00:00Z';

export interface Ask {
  /** A part in the example's cast, or `operator` or `visitor`. */
  readonly reader: string;
  readonly address: string;
  readonly accept: string;
}

export class Site {
  readonly service: Running;
  private readonly tokens: ReadonlyMap<string, string>;
  private commands = 0;

  private constructor(service: Running, tokens: ReadonlyMap<string, string>) {
    this.service = service;
    this.tokens = tokens;
  }

  static async start(data: string): Promise<Site> {
    const issuer = issuerOf(data);
    const { cast } = JSON.parse(readFileSync(join(data, 'example.json'), 'utf8')) as ExampleCast;
    const tokens = new Map<string, string>();
    for (const { key, person } of cast) tokens.set(key, (await issuer.mint(person, idOf(key, 0), TOKENS_END)).token);
    tokens.set('operator', await issuer.operatorToken(TOKENS_END));
    const site = new Site(await startProduct(data, { isExample: true }), tokens);
    await site.untilIdle();
    return site;
  }

  get readers(): string[] {
    return [...this.tokens.keys(), 'visitor'];
  }

  async get(ask: Ask) {
    const response = await this.fetch(ask, {});
    const type = response.headers.get('content-type') ?? '';
    // A feed never ends.
    const text = type.includes('event-stream') ? ((await response.body?.cancel()) ?? '') : await response.text();
    return { status: response.status, type, text, movedTo: response.headers.get('location') };
  }

  async read<T>(address: string): Promise<T> {
    return JSON.parse((await this.get({ reader: 'steward', address, accept: 'application/json' })).text) as T;
  }

  /** Sends the steward's next command. Two sites that are sent the same commands make the same ids. */
  async send(address: string, body: object, type = 'application/json'): Promise<Record<string, string>> {
    const response = await this.fetch(
      { reader: 'steward', address, accept: 'application/json' },
      { 'idempotency-key': `crawl-${(this.commands += 1)}`, 'content-type': type },
      { method: 'POST', body: body instanceof Blob ? body : JSON.stringify(body) },
    );
    if (!response.ok) throw new Error(`${address} was refused: ${await response.text()}`);
    return (await response.json()) as Record<string, string>;
  }

  /** Records an event that adds to no list, so that no cache can answer what follows. */
  async change(): Promise<void> {
    await this.send('/incidents/emergency-number', { number: String(100 + this.commands) });
    await this.untilIdle(20);
  }

  /** Waits until the views are current and nothing more is recorded. The copies leave alerts and letters to send. */
  private async untilIdle(pause = 1_000): Promise<void> {
    for (let [before, now] = ['', 'unknown']; before !== now; await sleep(pause))
      [before, now] = [now, (await this.get({ reader: 'visitor', address: '/health/ready', accept: '*/*' })).text];
  }

  private fetch({ reader, address, accept }: Ask, more: Record<string, string>, init?: RequestInit) {
    const token = this.tokens.get(reader);
    const headers = {
      accept,
      'accept-encoding': 'identity',
      ...(token && { authorization: `Bearer ${token}` }),
      ...more,
    };
    return fetch(`http://127.0.0.1:${this.service.port}${address}`, { ...init, headers, redirect: 'manual' });
  }
}

/** Makes the things whose addresses only their maker learns. Returns their ids, by parameter. */
export async function makeUnlistedThings(site: Site): Promise<object> {
  const measure = { kind: 'resolution' };
  const { id: proposal } = await site.send('/proposals', { title: 'A shed', prose: 'Build it.', measure });
  const { hash: picture } = await site.send('/evidence', new Blob([readFileSync(PICTURE)]), 'image/webp');
  await site.send(`/proposals/${proposal}/attachments`, { hash: picture, name: 'Shed.webp' });
  const { rows } = await site.read<{ rows: { person: string }[] }>('/members?status=member');
  await site.send(`/members/${rows.at(-1)?.person}/suspension`, {
    ground: 'threat-or-violence',
    reasons: 'Threw a lantern.',
  });
  const { id: gathering } = await site.send('/gatherings', {
    title: 'Shed day',
    where: 'Yard',
    startsAt: SOON,
    endsAt: LATER,
  });
  const needs = [{ kind: 'hands', what: 'Builders', amount: 4 }];
  const { id: call, position } = await site.send('/calls-for-help', {
    occasion: 'gathering',
    subject: gathering,
    title: 'Help',
    where: 'Yard',
    until: LATER,
    needs,
  });
  const { code } = await site.read<{ code: string }>(`/calls-for-help/${call}?waitFor=${position}`);
  const { receipt } = await site.send(`/help/${call}/${code}/pledges`, { need: 1, amount: 1, dueAt: SOON });
  const register = await site.send('/register/imports', new Blob(['number,name\n7,Pia Lind']), 'text/csv');
  const { url } = await site.send('/my-page/calendar/addresses', {});
  const refused = await site.read<{ rows: { key: string }[] }>('/refused-requests');
  // The founding is the one entry that has the same position in every history.
  return {
    call,
    code,
    receipt,
    url,
    import: register['import'],
    hash: picture,
    label: LENT_LOT,
    refusal: refused.rows[0]?.key,
    position: 2,
  };
}
