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

function join(name: string, { invitation, code }: { invitation: string; code: string }) {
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
for (const invited of founded.invitations) founders.push(connect((await join('Founder', invited)).token));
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

const register = (name: string) =>
  ok(zara.POST('/parties', { params: { header: newKey() }, body: { kind: 'external', name } }));
const dealer = (await register('Dealer')).id;
const { id: meridian, time } = await register('Meridian');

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
const community = founded.id;
const yard = await ok(
  kaito.POST('/places', { params: { header: newKey() }, body: { name: 'Yard', party: community } }),
);
const load = { material, owner: community, custodian: community, place: yard.id, provenance: 'Old roofs' };
const takeIn = (quantity: components['schemas']['StatedQuantity']) =>
  ok(kaito.POST('/intakes', { params: { header: newKey() }, body: { ...load, quantity } }));
const kept = (await takeIn({ amount: '0.3', unit: 'TNE' })).id;
const lot = (await takeIn({ amount: '100', unit: 'KGM' })).id;
await ok(kaito.POST('/sales', { params: { header: newKey() }, body: { to: dealer, lines: [{ lot }] } }));

// Meridian's agent asks for the other load. That is a siphon attempt.
const invitation = await ok(
  zara.POST('/parties/{party}/invitations', {
    params: { header: newKey(), path: { party: meridian } },
    body: { scope: ['requests'], until: new Date(Date.parse(time) + 30 * 86_400_000).toISOString() },
  }),
);
const agent = connect((await join('Lucan', invitation)).token);
const { error } = await agent.POST('/requests', {
  params: { header: { ...newKey(), 'Biolithic-On-Behalf-Of': meridian } },
  body: { party: meridian, lot: kept, purpose: 'Resale' },
});
if (error?.name === 'DeniedByProtocol') console.log('Refused by:', error.details.clauses[0]?.protocol);

// A third load leaves for Meridian all the same. Kaito reports it, and Zara confirms.
const gone = await takeIn({ amount: '20', unit: 'KGM' });
const breach = await ok(
  kaito.POST('/breaches', {
    params: { header: newKey() },
    body: { to: meridian, lines: [{ lot: gone.id }], occurredAt: gone.time },
  }),
);
await ok(zara.POST('/breaches/{breach}/confirmation', { params: { header: newKey(), path: { breach: breach.id } } }));

// Kaito hands the load that is left to Zara, for safekeeping.
const offer = await ok(
  kaito.POST('/lots/{lot}/offers', {
    params: { header: newKey(), path: { lot: kept } },
    body: { to: founded.person, passes: 'custody' },
  }),
);
await ok(
  zara.POST('/lots/{lot}/offers/{transfer}/acceptance', {
    params: { header: newKey(), path: { lot: kept, transfer: offer.id } },
    body: {},
  }),
);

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
for (const { names, quantity } of (await ok(dashboard.GET('/holdings', { params: { query } }))).rows)
  console.log(names.custodian ?? 'A member', 'holds', quantity.amount);
for (const { names } of (await ok(dashboard.GET('/siphon-attempts', { params: { query } }))).rows)
  console.log('Siphon attempt by', names.party);

// A member asks who held the loads that left, and under which rule.
for (const left of [lot, gone.id]) {
  const chain = await ok(zara.GET('/lots/{lot}/custody', { params: { path: { lot: left }, query } }));
  for (const { names, how, handover } of chain.rows)
    console.log(names.custodian, how, ...(handover ? [handover.finding, handover.inForce[0]?.title] : []));
}
