// Never run. The type checker must reject each marked line, and accept all others.
import createClient from 'openapi-fetch';
import type { paths } from './biolithic.js';

const api = createClient<paths>();
const header = { 'Idempotency-Key': 'key' };
const params = { header, path: { proposal: 'id' } };

// @ts-expect-error a command needs a key
await api.POST('/parties', { body: { kind: 'external', name: 'Meridian' } });
// @ts-expect-error there is no such kind of party
await api.POST('/parties', { params: { header }, body: { kind: 'alien', name: 'Meridian' } });
// @ts-expect-error a property of the body is missing
await api.POST('/parties', { params: { header }, body: { kind: 'external' } });
// @ts-expect-error a property of the body is misspelt
await api.PUT('/proposals/{proposal}/ballot', { params, body: { choise: 'yes' } });
// @ts-expect-error there is no such measure
await api.GET('/series', { params: { query: { measure: 'weather' } } });

const { data: proposal } = await api.GET('/proposals/{proposal}', { params: { path: params.path } });
// @ts-expect-error a property of the response is misspelt
console.log(proposal?.titel);
const { data: protocols } = await api.GET('/protocols');
for (const clause of protocols?.rows[0]?.clauses ?? []) {
  if (clause.kind === 'untouchable') console.log(clause.parties);
  // @ts-expect-error only some kinds of clause have parties
  else console.log(clause.parties);
}
const { data: record } = await api.GET('/record');
for (const entry of record?.rows ?? []) {
  if (entry.type === 'custody.lot-registered.v1') console.log(entry.data.quantity.amount);
  // @ts-expect-error only some types of event have a quantity
  else console.log(entry.data.quantity);
}

const { data: ballot, error } = await api.PUT('/proposals/{proposal}/ballot', { params, body: { choice: 'yes' } });
// @ts-expect-error a ballot creates nothing, so its id may be absent
console.log(ballot && ballot.id.length);
// @ts-expect-error a ballot cannot be refused in this way
console.log(error?.name === 'DeniedByProtocol');

await api.POST('/evidence', { params: { header }, body: new Blob(['a photo']), bodySerializer: (file) => file });
