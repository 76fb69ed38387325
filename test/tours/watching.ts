// Records what each reader in a town is shown over HTTP, and what the service stores and logs.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { createLogger } from '#engine/http/opening';
import type { Somebody } from '../support/person.ts';
import { call } from '../support/requests.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { bearer, follow, type Followed } from '../support/sse.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { foundTown } from '../support/town-builders.ts';
import { addCast, CAST_RULES, FOUNDER_NAMES, FULL_NAMES } from '../support/town-with-cast.ts';
import type { Reader } from './sight.ts';
import type { CastTour, WatchedTown } from './tour.ts';

export interface Watcher extends Reader {
  readonly name: string;
  readonly token: string | undefined;
  readonly feed: Followed;
  /** The log position after which the feed began. */
  readonly since: number;
}

export type Watched = Awaited<ReturnType<typeof openWatchedTown>>;

export async function openWatchedTown({ rules: changes, found }: Pick<CastTour, 'rules' | 'found'>) {
  const data = temporaryDirectory();
  const logged: string[] = [];
  const logger = createLogger('trace', { write: (line: string) => void logged.push(line) });
  const simulated = await SimulatedService.open({ data: data.path, logger });
  const rules = { ...CAST_RULES, earlyClose: true, showOfHands: true, roomVotes: true, ...changes };
  const cast = await addCast(await (found?.(simulated, rules) ?? foundTown(simulated, rules, FOUNDER_NAMES)));
  const { issuer, stores } = cast.service.service;
  const personalTexts = new Set<string>(Object.values(FULL_NAMES));
  const watchers: Watcher[] = [];

  async function watch(name: string, reader: Reader & Pick<Somebody, 'token'>): Promise<void> {
    const since = stores.log.head().position;
    watchers.push({ ...reader, name, since, feed: await follow(`${cast.url}/feed?after=${since}`, bearer(reader)) });
  }

  await cast.passes({});
  await watch('the public', { kinds: ['public'], parties: [], token: undefined });
  const token = await issuer?.operatorToken(cast.in({ days: 365 }));
  await watch('the operator', { kinds: ['public'], parties: [], token });
  for (const [name, reader] of Object.entries(cast.people)) await watch(name, reader);

  const town: WatchedTown = Object.assign(cast, {
    personal: (text: string) => (personalTexts.add(text), text),
    watches: (name: string, outsider: Somebody) =>
      watch(name, { id: outsider.id, token: outsider.token, kinds: ['linked'], parties: [] }),
  });
  const closeFeeds = () => watchers.forEach(({ feed }) => feed.close());

  return {
    town,
    watchers,
    personalTexts,
    closeFeeds,

    /** Stops the service. Returns its own log, and the content of each file that it keeps. */
    async remains() {
      closeFeeds();
      await town.close();
      const files = readdirSync(data.path, { recursive: true, encoding: 'utf8' })
        .map((name) => join(data.path, name))
        // Mail has left the service, through a transport that writes files.
        .filter((path) => statSync(path).isFile() && !path.startsWith(join(data.path, 'mail')));
      return { logged: logged.join(''), files: files.map((path) => ({ path, content: readFileSync(path) })) };
    },

    async close() {
      closeFeeds();
      await town.close();
      data.remove();
    },
  };
}

/** Sends personal texts in requests that fail, since a service is most likely to log those. Returns the statuses of the reports. */
export async function sendPersonalTextsBadly({ url, mira, works, carts, personal }: WatchedTown): Promise<number[]> {
  const [{ token }, facility, said] = [mira, works, personal('At dawn the pump was full of sand.')];
  const headers = { ...bearer(mira), 'idempotency-key': 'malformed', 'content-type': 'application/json' };
  const cutShort = `{"facility":"${facility}","statement":"${said}"`;
  const statuses = [(await fetch(`${url}/sabotage`, { method: 'POST', headers, body: cutShort })).status];
  for (const body of [
    { facility, statement: said, evidence: ['no hash'] },
    { facility, statement: said, evidence: [], more: said },
    { facility, statement: said.repeat(1_000), evidence: [] },
    { facility, statement: [said], evidence: [] },
    { facility: said, statement: said, evidence: [] },
    { facility: carts, statement: said, evidence: [] },
  ])
    statuses.push((await call(url, 'POST', '/sabotage', { token, body })).status);
  const name = encodeURIComponent(FULL_NAMES.mira);
  for (const path of [`/members?name=${name}`, `/members/${name}`, `/${name}`]) await call(url, 'GET', path, { token });
  await call(url, 'GET', '/members', { token: FULL_NAMES.mira });
  return statuses;
}
