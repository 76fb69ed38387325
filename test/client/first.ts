import createClient from 'openapi-fetch';
import type { paths } from './biolithic.js';

const { URL: baseUrl = 'http://127.0.0.1:2147', MEMBER, OUTSIDER } = process.env;
const connect = (token?: string) => createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${token}` } });
const [member, outsider] = [connect(MEMBER), connect(OUTSIDER)];
const material = 'glass-cullet';

const party = (await outsider.GET('/my-page')).data?.parties[0]?.party ?? '';
const { data, error } = await outsider.POST('/requests', {
  params: { header: { 'Idempotency-Key': crypto.randomUUID(), 'Biolithic-On-Behalf-Of': party } },
  body: { party, material, quantity: { amount: '500', unit: 'KGM' }, purpose: 'Resale' },
});
if (error?.name === 'DeniedByProtocol') console.log('Refused by', error.details.clauses[0]?.protocol);
else console.log(data?.id ?? error);

const stock = await member.GET('/series', { params: { query: { measure: 'inStock', material } } });
for (const { start, amount } of stock.data?.rows ?? []) console.log(start, '█'.repeat(Number(amount) / 1e4), amount);
