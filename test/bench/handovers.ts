// Commands over HTTP for the benches of custody, and lots that go back and forth between two holders.
import { randomUUID } from 'node:crypto';
import type { Passes } from '#custody/lot-state/lot.events.ts';
import { commandIdOfRequest, derivedId } from '#kernel';
import { COMMUNITY, memberOf } from './history.ts';
import { load, type Running, type Voters } from './product.ts';
import { Line, type Request } from './wire.ts';

export const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' });

/** A service, and the tokens of its first members. */
export interface Trial {
  readonly service: Running;
  readonly voters: Voters;
}

/** A command of a founder, who is a keeper too, and the id of what it will make. */
function command(
  { voters }: Trial,
  path: string,
  body: object,
  by = 0,
): { readonly request: Request; readonly id: string } {
  const key = randomUUID();
  const request: Request = [
    'POST',
    path,
    { authorization: `Bearer ${voters.token(by)}`, 'idempotency-key': key },
    body,
  ];
  return { request, id: derivedId(commandIdOfRequest(memberOf(by), key)) };
}

async function ask<T>({ service }: Trial, request: Request): Promise<{ readonly body: T; readonly ms: number }> {
  const line = await Line.to(service.port);
  const began = performance.now();
  const { body, at } = await line.expect(200, request);
  line.close();
  return { body: body as T, ms: at - began };
}

export const post = (trial: Trial, path: string, body: object, by = 0) =>
  ask<Record<string, string>>(trial, command(trial, path, body, by).request);
export const get = <T>(trial: Trial, path: string) =>
  ask<T>(trial, ['GET', path, { authorization: `Bearer ${trial.voters.token(0)}` }]);

/** Views must not catch up in somebody else's time. */
export async function viewsCaughtUp(trial: Trial): Promise<void> {
  const { position } = (await post(trial, '/places', { name: 'Marker', party: COMMUNITY })).body;
  await get(trial, `/movements?limit=1&waitFor=${position}`);
}

export async function newLots(trial: Trial, count: number, custodian: string, owner = COMMUNITY): Promise<string[]> {
  const lot = {
    material: 'material-0',
    quantity: kg(100),
    method: 'weighed',
    owner,
    custodian,
    location: 'Yard',
    model: 'segregated',
  };
  const made = Array.from({ length: count }, (_, n) =>
    command(trial, '/lots', { ...lot, provenance: `Street ${n % 40}` }),
  );
  await load(
    trial.service.port,
    made.map(({ request }) => request),
    200,
  );
  await viewsCaughtUp(trial);
  return made.map(({ id }) => id);
}

/** Registers a party, and makes a founder its representative. */
export async function representedParty(trial: Trial, kind: 'facility' | 'external', founder: 0 | 1): Promise<string> {
  const steward = 1 - founder;
  const { id: party = '' } = (await post(trial, '/parties', { kind, name: 'Loom' }, steward)).body;
  const seat = { scope: ['transfers'], until: new Date(Date.now() + 86_400_000) };
  const { invitation, code } = (await post(trial, `/parties/${party}/invitations`, seat, steward)).body;
  await post(trial, `/invitations/${invitation}/acceptance`, { code, name: 'Somebody' }, founder);
  return party;
}

/**
 * Returns a function that hands all the lots to the other holder, and returns the handovers a second. A handover is an
 * offer and its acceptance. The first two founders act for the two holders.
 */
export function createHandoverPlayer(
  trial: Trial,
  lots: readonly string[],
  holders: readonly [string, string],
  passes: Passes,
) {
  let from = 1;
  let to = 0;
  return async ({ port }: Running): Promise<number> => {
    [from, to] = [to, from];
    const offers = lots.map((lot) => command(trial, `/lots/${lot}/offers`, { to: holders[to], passes }, from));
    const acceptances = offers.map(({ id, request }) => command(trial, `${request[1]}/${id}/acceptance`, {}, to));
    let seconds = 0;
    for (const commands of [offers, acceptances])
      seconds += (
        await load(
          port,
          commands.map(({ request }) => request),
          200,
        )
      ).seconds;
    await viewsCaughtUp(trial);
    return lots.length / seconds;
  };
}
