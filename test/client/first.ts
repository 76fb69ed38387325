import { execSync } from 'node:child_process';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import createClient from 'openapi-fetch';
import type { components, paths } from './biolithic.js';

const { URL: baseUrl = 'http://127.0.0.1:2147', MEMBER, STEWARD, OUTSIDER } = process.env;
const connect = (token?: string) => createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${token}` } });
const member = connect(MEMBER);
const steward = connect(STEWARD);
const outsider = connect(OUTSIDER);
const newKey = () => ({ 'Idempotency-Key': crypto.randomUUID() });

/** Returns the response's data, or throws its refusal. */
async function ok<T>(request: Promise<{ data?: T; error?: unknown }>): Promise<T> {
  const { data, error } = await request;
  if (data === undefined) throw error;
  return data;
}

/** A skip outlasts the operator's token, so each one gets a new token. */
function skipTo(to: string | null) {
  const operator = connect(execSync('biolithic token --operator').toString().trim());
  return ok(operator.POST('/clock', { body: { to: to ?? '' } }));
}

// Propose, and call the vote.
const material = 'glass-cullet';
const { id } = await ok(
  member.POST('/proposals', {
    params: { header: newKey() },
    body: {
      title: 'No glass for outsiders',
      prose: 'We need it ourselves.',
      measure: {
        kind: 'adopt-protocol',
        protocol: 'our-glass',
        clauses: [{ kind: 'untouchable', id: 'glass', materials: [material], parties: 'all-external' }],
      },
    },
  }),
);
const path = { proposal: id };
const step = () => ({ params: { header: newKey(), path } });
const body = { textRevision: 1 };
await ok(member.POST('/proposals/{proposal}/submission', step()));
await ok(steward.POST('/proposals/{proposal}/admission', { ...step(), body }));
const frozen = await ok(steward.POST('/proposals/{proposal}/freeze', { ...step(), body }));

// Vote.
const read = (waitFor: number) => ok(member.GET('/proposals/{proposal}', { params: { path, query: { waitFor } } }));
const vote = await read(frozen.position);
await skipTo(vote.opensAt);
await ok(member.PUT('/proposals/{proposal}/ballot', { ...step(), body: { choice: 'yes' } }));
const closed = await skipTo(vote.closesAt);

// A narrow result takes effect only after the time to dispute it.
const result = await read(closed.position);
if (result.state === 'contestable') await skipTo(result.contestableUntil);

// Have a siphon attempt refused. The refusal's name gives its details their type.
const party = (await ok(outsider.GET('/my-page'))).parties[0]?.party ?? '';
const { error } = await outsider.POST('/requests', {
  params: { header: { ...newKey(), 'Biolithic-On-Behalf-Of': party } },
  body: { party, material, quantity: { amount: '500', unit: 'KGM' }, purpose: 'Resale' },
});
if (error?.name !== 'DeniedByProtocol') throw error ?? new Error('The request was not refused.');
console.log('Refused by', error.details.clauses.map(({ protocol }) => protocol).join(' and '));

// Report sabotage.
const report = { newPlace: 'South gate', statement: 'The lock was cut.' };
const reported = await ok(member.POST('/sabotage', { params: { header: newKey() }, body: report }));

// Read both projections now, and as they were before the vote.
for (const query of [{ waitFor: reported.position }, { asOf: String(frozen.position) }]) {
  const protocols = await ok(member.GET('/protocols', { params: { query } }));
  const lots = await ok(member.GET('/lots', { params: { query: { ...query, material, limit: 1 } } }));
  console.log('In force:', protocols.rows.map(({ key }) => key).join(), 'Lot:', lots.rows[0]?.amount);
}

// Download the vote's case file, which anybody can check.
const file = await ok(
  member.GET('/case-files/{kind}/{id}', { params: { path: { kind: 'vote', id } }, parseAs: 'text' }),
);
console.log('In the case file:', file.includes('No glass for outsiders'));

// Chart a year's stock.
const { rows } = await ok(member.GET('/series', { params: { query: { measure: 'inStock', material } } }));
const most = Math.max(1, ...rows.map(({ amount }) => Number(amount)));
for (const { start, amount } of rows) console.log(start, '█'.repeat((40 * Number(amount)) / most), amount);

// Follow the feed until the attempt comes. An event's type gives its data their type.
const query = { after: closed.position };
const feed = await ok(member.GET('/feed', { params: { query }, parseAs: 'stream' }));
for await (const line of createInterface({ input: Readable.from(feed ?? []) })) {
  if (!line.startsWith('data: ')) continue;
  const event: components['schemas']['FeedEvent'] = JSON.parse(line.slice(6));
  if (event.type !== 'defence.siphon-attempted.v1') continue;
  console.log('On record:', event.data.material);
  process.exit();
}
