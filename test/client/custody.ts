// From founding to a chain of custody, with a client of the core alone. Start a trial with an empty data directory, and then:
//   npm install openapi-fetch
//   npx openapi-typescript http://127.0.0.1:2147/openapi-core.json -o biolithic.d.ts
//   TOKEN=$(biolithic token --first-founder) OPERATOR=$(biolithic token --operator) node custody.ts
import createClient from 'openapi-fetch';
import type { components, paths } from './biolithic.js';

const { URL: baseUrl = 'http://127.0.0.1:2147', TOKEN, OPERATOR } = process.env;
const connect = (token?: string) =>
  createClient<paths>({ baseUrl, headers: token ? { Authorization: `Bearer ${token}` } : {} });
const newKey = () => ({ 'Idempotency-Key': crypto.randomUUID() });

/** Returns the response's data, or throws its refusal. */
async function ok<T>(request: Promise<{ data?: T; error?: unknown }>): Promise<T> {
  const { data, error } = await request;
  if (data === undefined) throw error;
  return data;
}

function join(name: string, { invitation, code }: components['schemas']['FounderInvitation']) {
  const params = { header: newKey(), path: { invitation } };
  return ok(connect().POST('/invitations/{invitation}/acceptance', { params, body: { code, name } }));
}

// Three people found a community, and admit Kaito as its keeper.
const founded = await ok(
  connect(TOKEN).POST('/community', {
    params: { header: newKey() },
    body: {
      name: 'Rivermouth',
      timeZone: 'UTC',
      language: 'en',
      founderName: 'Zara',
      founders: 3,
      charterText: 'What we reclaim is ours.',
      rules: { reading: { seconds: 0 }, voting: { seconds: 60 } },
    },
  }),
);
const zara = connect(founded.token);
const founders = [zara];
for (const invitation of founded.invitations) founders.push(connect((await join('Founder', invitation)).token));
for (const founder of founders) await ok(founder.POST('/charter/acceptance', { params: { header: newKey() } }));
const { token, person } = await join('Kaito', await ok(zara.POST('/invitations', { params: { header: newKey() } })));
const admission = { params: { header: newKey(), path: { person } } };
await ok(zara.POST('/members/{person}/admission', { ...admission, body: { roles: ['keeper'] } }));
for (const second of founders.slice(1, 2))
  await ok(second.POST('/members/{person}/admission', { ...admission, body: {} }));
const kaito = connect(token);
const material = 'lead';
await ok(
  kaito.POST('/materials', { params: { header: newKey() }, body: { material, name: 'Lead', productClass: 'metal' } }),
);

/** A keeper's work is not in the core. This does it without the client, and returns the id of what it created. */
async function keep(path: string, body: object, as = token): Promise<string> {
  const headers = { ...newKey(), Authorization: `Bearer ${as}`, 'Content-Type': 'application/json' };
  const response = await fetch(baseUrl + path, { method: 'POST', headers, body: JSON.stringify(body) });
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()).id;
}
const dealer = await keep('/parties', { kind: 'external', name: 'Dealer' }, founded.token);
const meridian = await keep('/parties', { kind: 'external', name: 'Meridian' }, founded.token);

// They vote that Meridian gets no lead.
const proposal = await ok(
  kaito.POST('/proposals', {
    params: { header: newKey() },
    body: {
      title: 'No lead for Meridian',
      prose: 'They never paid.',
      measure: {
        kind: 'adopt-protocol',
        protocol: 'not-meridian',
        clauses: [{ kind: 'untouchable', id: 'lead', materials: [material], parties: [meridian] }],
      },
    },
  }),
);
const path = { proposal: proposal.id };
const step = () => ({ params: { header: newKey(), path } });
await ok(kaito.POST('/proposals/{proposal}/submission', step()));
await ok(zara.POST('/proposals/{proposal}/admission', { ...step(), body: { textRevision: 1 } }));
const frozen = await ok(zara.POST('/proposals/{proposal}/freeze', { ...step(), body: { textRevision: 1 } }));
for (const voter of [...founders, kaito])
  await ok(voter.PUT('/proposals/{proposal}/ballot', { ...step(), body: { choice: 'yes' } }));
const vote = await ok(zara.GET('/proposals/{proposal}', { params: { path, query: { waitFor: frozen.position } } }));
await ok(connect(OPERATOR).POST('/clock', { body: { to: vote.closesAt ?? '' } }));

// Kaito takes in two loads, and sells one.
const load = { material, method: 'weighed', location: 'Yard', provenance: 'Old roofs', model: 'segregated' };
const takeIn = (amount: string) =>
  keep('/lots', { ...load, owner: founded.id, custodian: founded.id, quantity: { amount, unit: 'KGM' } });
await takeIn('300');
const lot = await takeIn('100');
await keep('/sales', { to: dealer, lines: [{ lot }] });

// A dashboard reads what we have, and who holds it.
const key = await ok(
  zara.POST('/access-keys', {
    params: { header: newKey() },
    body: { kind: 'read', name: 'Office', readsCustody: true },
  }),
);
const dashboard = connect(key.secret);
const query = { waitFor: key.position };
for (const { quantity } of (await ok(dashboard.GET('/balances', { params: { query } }))).rows)
  console.log('In stock:', quantity.amount);
for (const { names, amount } of (await ok(dashboard.GET('/holdings', { params: { query } }))).rows)
  console.log(names.custodian, 'holds', amount);

// A member asks who held the other load, and under which rule.
const chain = await ok(zara.GET('/lots/{lot}/custody', { params: { path: { lot }, query } }));
for (const { names, how, handover } of chain.rows)
  console.log(names.custodian, how, ...(handover ? [handover.finding, handover.inForce[0]?.title] : []));
