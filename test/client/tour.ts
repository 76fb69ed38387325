// From founding to a refused siphon attempt, as a typed program. Start a service with an empty data directory, and then:
//   npm install openapi-fetch
//   npx openapi-typescript http://127.0.0.1:2147/openapi.json -o biolithic.d.ts
//   TOKEN=$(biolithic token --first-founder) node tour.ts
import createClient from 'openapi-fetch';
import type { components, paths } from './biolithic.js';

type Schemas = components['schemas'];

const baseUrl = process.env['URL'] ?? 'http://127.0.0.1:2147';
const connect = (token?: string) =>
  createClient<paths>({ baseUrl, headers: token ? { Authorization: `Bearer ${token}` } : {} });

/** Every command needs a key of its own. To resend a command safely, send the same key again. */
const newKey = () => ({ 'Idempotency-Key': crypto.randomUUID() });

/** Returns the response's data, or throws its refusal. */
async function ok<T>(request: Promise<{ data?: T; error?: Schemas['Problem'] }>): Promise<T> {
  const { data, error } = await request;
  if (data === undefined) throw new Error(`${error?.name}: ${error?.detail}`);
  return data;
}

async function join(name: string, { invitation, code }: Schemas['FounderInvitation']) {
  const params = { header: newKey(), path: { invitation } };
  const joined = await ok(connect().POST('/invitations/{invitation}/acceptance', { params, body: { code, name } }));
  return { api: connect(joined.token), person: joined.person };
}

// Three people found a community whose votes last ten seconds.
const founded = await ok(
  connect(process.env['TOKEN']).POST('/community', {
    params: { header: newKey() },
    body: {
      name: 'Rivermouth',
      timeZone: 'UTC',
      language: 'en',
      founderName: 'Zara',
      founders: 3,
      charterText: 'What we reclaim is ours.',
      rules: { reading: { seconds: 0 }, voting: { seconds: 10 } },
    },
  }),
);
const zara = connect(founded.token);
const founders = [zara];
for (const [index, invitation] of founded.invitations.entries())
  founders.push((await join(`Founder ${index + 2}`, invitation)).api);
for (const founder of founders) await ok(founder.POST('/charter/acceptance', { params: { header: newKey() } }));

// Kaito joins as a keeper, and takes in some copper.
const { api: kaito, person } = await join(
  'Kaito',
  await ok(zara.POST('/invitations', { params: { header: newKey() } })),
);
for (const second of founders.slice(1, 2))
  await ok(
    second.POST('/members/{person}/admission', {
      params: { header: newKey(), path: { person } },
      body: { roles: ['keeper'] },
    }),
  );
const admitted = await ok(
  zara.POST('/members/{person}/admission', {
    params: { header: newKey(), path: { person } },
    body: { roles: ['keeper'] },
  }),
);
await ok(
  kaito.POST('/materials', {
    params: { header: newKey() },
    body: { material: 'copper', name: 'Copper', productClass: 'metal' },
  }),
);
const lot = await ok(
  kaito.POST('/lots', {
    params: { header: newKey() },
    body: {
      material: 'copper',
      quantity: { amount: '120', unit: 'KGM' },
      method: 'weighed',
      owner: founded.id,
      custodian: founded.id,
      location: 'Yard',
      provenance: 'Old cables',
      model: 'segregated',
    },
  }),
);

// Kaito proposes a protocol, Zara calls the vote, and it passes.
const proposal = await ok(
  kaito.POST('/proposals', {
    params: { header: newKey() },
    body: {
      title: 'Waste Sovereignty',
      prose: 'Copper stays here.',
      measure: {
        kind: 'adopt-protocol',
        protocol: 'waste-sovereignty',
        clauses: [{ kind: 'untouchable', id: 'copper', materials: ['copper'], parties: 'all-external' }],
      },
    },
  }),
);
const path = { proposal: proposal.id };

async function waitUntil(state: Schemas['Proposal']['state']) {
  while ((await zara.GET('/proposals/{proposal}', { params: { path } })).data?.state !== state)
    await new Promise((resolve) => setTimeout(resolve, 200));
}

await ok(kaito.POST('/proposals/{proposal}/submission', { params: { header: newKey(), path } }));
const read = { textRevision: 1 };
await ok(zara.POST('/proposals/{proposal}/admission', { params: { header: newKey(), path }, body: read }));
await ok(zara.POST('/proposals/{proposal}/freeze', { params: { header: newKey(), path }, body: read }));
await waitUntil('voting');
for (const voter of [...founders, kaito])
  await ok(voter.PUT('/proposals/{proposal}/ballot', { params: { header: newKey(), path }, body: { choice: 'yes' } }));
console.log('Everybody has voted.');
await waitUntil('enacted');

// A company asks for the copper. That is a siphon attempt.
const firm = await ok(
  zara.POST('/parties', { params: { header: newKey() }, body: { kind: 'external', name: 'Meridian' } }),
);
const invitation = await ok(
  zara.POST('/parties/{party}/invitations', {
    params: { header: newKey(), path: { party: firm.id } },
    body: { scope: ['requests'], until: new Date(Date.parse(firm.time) + 86_400_000).toISOString() },
  }),
);
const { api: agent } = await join('Lucan', invitation);
const header = { ...newKey(), 'Biolithic-On-Behalf-Of': firm.id };
const body = { party: firm.id, lot: lot.id, purpose: 'Resale' };

// A dry run has a response of its own, so read it as text.
const tried = await ok(
  agent.POST('/requests', { params: { header: { ...header, 'Biolithic-Dry-Run': 'true' } }, body, parseAs: 'text' }),
);
const dryRun: Schemas['DryRun'] = JSON.parse(tried);
console.log('Would be refused:', dryRun.refusal?.name);

// The real request is refused, and goes on record. A refusal's name tells you what its details hold.
const { error } = await agent.POST('/requests', { params: { header }, body });
if (error?.name === 'DeniedByProtocol') console.log('Refused by:', error.details.clauses[0]?.protocol);

// Zara reports sabotage.
const reactor = await ok(
  zara.POST('/parties', { params: { header: newKey() }, body: { kind: 'facility', name: 'Bioreactor' } }),
);
const report = await ok(
  zara.POST('/sabotage', {
    params: { header: newKey() },
    body: { facility: reactor.id, statement: 'The feed line was cut.', evidence: [] },
  }),
);
console.log('Recorded:', report.events.find(({ type }) => type.startsWith('Sabotage'))?.type);

// `waitFor` makes a read include a command, and `asOf` reads the past.
const now = { waitFor: report.position };
const refused = await ok(zara.GET('/refused-requests', { params: { query: now } }));
console.log('On record:', refused.rows[0]?.names.party);

for (const [when, query] of Object.entries({ Now: now, Before: { asOf: String(admitted.position) } })) {
  const protocols = await ok(zara.GET('/protocols', { params: { query } }));
  const lots = await ok(zara.GET('/lots', { params: { query } }));
  console.log(
    `${when}:`,
    protocols.rows.map(({ key }) => key),
    lots.rows.map(({ amount }) => amount),
  );
}

// A year's stock, month by month.
const stock = await ok(zara.GET('/series', { params: { query: { ...now, measure: 'inStock', unit: 'KGM' } } }));
for (const { start, amount } of stock.rows) console.log(start, '█'.repeat(Number(amount) / 10), `${amount} kg`);

// An event's type tells you what its data holds. `/events` sends one a line, and `/feed` streams the same live.
const types = ['custody.lot-registered.v1'];
const lines = await ok(zara.GET('/events', { params: { query: { types } }, parseAs: 'text' }));
for (const line of lines.trim().split('\n')) {
  const event: Schemas['FeedEvent'] = JSON.parse(line);
  if (event.type === 'custody.lot-registered.v1')
    console.log('Registered:', event.data.quantity.amount, event.data.material);
}
