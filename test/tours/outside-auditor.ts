// Repeats what the tours asked as an auditor from outside, beside a member who is auditor and a mere representative.
import { randomUUID } from 'node:crypto';
import { memberStream } from '#community';
import { catalogue } from '#registry.ts';
import { SYSTEM_ACTOR } from '#kernel';
import type { Contract } from '../support/contract.ts';
import type { Townsperson } from '../support/person.ts';
import type { ServiceHere } from '../support/service.ts';
import { bearer } from '../support/sse.ts';
import { join, type Invitation, type TestTown } from '../support/town.ts';

/** These are about the reader, or say what the reader may do. */
const ABOUT_THE_READER = /^\/(my-page|sign-ins|tokens|disclosures)|\/(permissions|ballot)$/;

/** This does not wait for the views, and says how far they have got, so two answers may differ. */
const READINESS = 'GET /health/ready';

const KEPT_OUT = /Only members (can )?see|Members can have it|Members also see/g;

export async function inviteReader(town: TestTown, party: string, name: string): Promise<Townsperson> {
  const { body } = await town.does(town.zara, `POST /parties/${party}/invitations`, { until: town.in({ days: 300 }) });
  return join(town.url, body as Invitation, name);
}

/** After the tours, too many members have no sign-in for a quorum. */
export async function makeAuditorForADay(town: TestTown, { id }: Townsperson): Promise<void> {
  await town.passes({});
  await makeAuditor(town.service, id, town.in({ days: 1 }), randomUUID());
}

/** Writes what a vote would. */
export async function makeAuditor(
  { service }: ServiceHere,
  person: string,
  until: string,
  proposal: string,
): Promise<void> {
  const { log } = service.stores;
  const stream = memberStream(person);
  const data = { person, role: 'auditor', until, proposal };
  await log.append({
    stream,
    expected: log.streamHead(stream)?.revision ?? 'none',
    events: [catalogue.encode({ type: 'RoleGranted', data })],
    guards: [],
    commandId: randomUUID(),
    attempt: 0,
    metadata: { actor: SYSTEM_ACTOR },
  });
}

async function ask(who: Townsperson, url: URL, accept: string) {
  const response = await fetch(url, { headers: { ...bearer(who), accept }, redirect: 'manual' });
  const isJson = response.headers.get('content-type')?.includes('json') === true;
  const text = await response.text();
  // A cursor names the log position, which an auditor's reading moves on.
  const body = isJson && response.ok ? text.replace(/"next":"[^"]*"|"may":\{[^}]*\}/g, '') : '';
  return `${response.status} ${body} ${isJson ? '' : String(text.match(KEPT_OUT))}`;
}

const requestsOf = (contract: Contract, town: TestTown, isRead: boolean) =>
  [...contract.successes].filter(
    ([route, { url }]) => url.origin === town.url && route.startsWith('GET') === isRead && !route.includes('/feed'),
  );

/** The reads, as JSON or as a page, that give the two different answers. */
export async function findDifferentReads(contract: Contract, town: TestTown, one: Townsperson, other: Townsperson) {
  const different = [];
  const reads = requestsOf(contract, town, true).filter(
    ([route, { url }]) => route !== READINESS && !ABOUT_THE_READER.test(url.pathname),
  );
  for (const [route, success] of reads) {
    const url = new URL(success.url);
    url.searchParams.set('waitFor', String(await town.passes({})));
    for (const accept of ['application/json', 'text/html']) {
      const [first, second] = [await ask(one, url, accept), await ask(other, url, accept)];
      if (first !== second) different.push(`${route} as ${accept}`);
    }
  }
  return { different, tried: reads.length };
}

/** The commands that are not refused. */
export async function listAllowedCommands(contract: Contract, town: TestTown, who: Townsperson): Promise<string[]> {
  const allowed = [];
  for (const [route, { method, url, sent, body }] of requestsOf(contract, town, false)) {
    if (ABOUT_THE_READER.test(url.pathname)) continue;
    const headers = { ...Object.fromEntries(sent), ...bearer(who), 'idempotency-key': randomUUID() };
    const response = await fetch(url, { method, headers, body: body ?? null });
    await response.arrayBuffer();
    if (response.ok) allowed.push(route);
  }
  return allowed;
}
