// Scenes that type into every text field outside of decisions.
import { addPicture } from '../../chronicle/media/pictures.ts';
import { openOtherTown } from '../../chronicle/neighbours/other-town.ts';
import { positionOf } from '../../support/requests.ts';
import { uploadTickets } from '../../support/ticket-file.ts';
import { kg } from '../../support/town-builders.ts';
import { newWord } from './marks.ts';
import type { MarkedTown } from './town.ts';

const MATERIAL = 'glass';
const OWNERSHIP = 'ownership-and-custody';

/** @param kept the code of a material, and of the protocol that keeps it and asks for reports on it */
export async function work(town: MarkedTown, kept: string): Promise<void> {
  const { zara, community, writes, creates } = town;
  await writes(zara, 'POST /materials', { material: MATERIAL });
  await writes(zara, `PUT /materials/${MATERIAL}/name`);
  await writes(zara, `PUT /materials/${MATERIAL}/carbon-factor`, { unit: 'KGM', amount: '7.5' });
  const place = await creates(zara, 'POST /places', { party: community });
  await writes(zara, `PUT /places/${place}/name`);
  await stock(town, place);
  await trade(town);
  await underProtocol(town, kept);
  await runs(town);
  await incidents(town, place);
  await gathering(town);
  await chronicle(town, kept);
  await people(town);
}

function lot({ kaito, community, creates }: MarkedTown, more: object = {}): Promise<string> {
  const load = { material: MATERIAL, quantity: kg(200), method: 'weighed', model: 'segregated' };
  return creates(kaito, 'POST /lots', { ...load, owner: community, custodian: community, ...more });
}

async function stock(town: MarkedTown, place: string): Promise<void> {
  const { zara, kaito, mira, community, marks, writes, creates, does } = town;
  const load = { material: MATERIAL, quantity: kg(100) };
  const intake = { ...load, owner: community, custodian: community, place, broughtBy: mira.id };
  const heap = await creates(kaito, 'POST /intakes', intake);
  await writes(kaito, `PUT /lots/${heap}/source`);
  await writes(kaito, `POST /lots/${heap}/corrections`, { quantity: kg(90) });
  await writes(kaito, `POST /lots/${heap}/finds`, { quantity: kg(2) });
  const taken = await creates(kaito, `POST /lots/${heap}/write-offs`, { cause: 'taken', quantity: kg(5) });
  await writes(kaito, `POST /lots/${taken}/recoveries`, { quantity: kg(3) });
  await writes(kaito, 'POST /containers', { place, lots: [heap] });
  await writes(kaito, 'POST /tares', { mass: kg(1840) });
  const matter = await creates(kaito, 'POST /open-matters', { ...load, kind: 'offer', refusal: 'NotEnoughInLot' });
  await writes(kaito, `POST /open-matters/${matter}/resolution`);
  const tickets = ['Ticket;Date;Source;Material;Net kg', `70;2024-03-04;${marks.add('a ticket’s source')};Jars;420`];
  await uploadTickets(town.url, kaito.token, `place=${place}&material=Jars=${MATERIAL}`, tickets);

  // Mira is paid for a sale whose price then falls, which leaves her in debt.
  await does(kaito, 'POST /paydays/opening', { paidUntil: '2000-01-01', method: 'sold' });
  await town.addsMaterial('cans');
  const sold = await creates(kaito, 'POST /intakes', { ...intake, material: 'cans' });
  const lines = (amount: string) => [{ lot: sold, price: { amount, currency: 'BRL', per: 'KGM' } }];
  const to = await marks.keptPrivate(() => creates(zara, 'POST /parties', { kind: 'external' }));
  await writes(zara, `PUT /parties/${to}/name`);
  const sale = `/sales/${await town.makes(kaito, 'POST /sales', { to, lines: lines('2') })}`;
  await does(kaito, 'POST /paydays', { until: await town.head() });
  const correction = await town.makes(kaito, `POST ${sale}/corrections`, { lines: lines('1') });
  await does(zara, `POST ${sale}/corrections/${correction}/confirmation`);
  await writes(kaito, 'POST /debt-settlements', { member: mira.id, amount: '2', currency: 'BRL', way: 'let-go' });
  await writes(kaito, `POST ${sale}/cancellation`);
}

/** A load arrives short, and the buyer complains. */
async function trade(town: MarkedTown): Promise<void> {
  const { kaito, arno, merle, meridian, writes, creates } = town;
  const sent = await lot(town);
  const request = await creates(merle, 'POST /requests', { party: meridian, lot: sent });
  const transfer = await town.offer(kaito, sent, meridian, { passes: OWNERSHIP, request });
  const offer = `/lots/${sent}/offers/${transfer}`;
  await writes(merle, `POST ${offer}/acceptance`, { arrived: kg(150), refused: kg(5) });
  await writes(kaito, `POST ${offer}/explanation`, { agrees: true });

  const path = `/cases/${await creates(merle, 'POST /cases', { lot: sent, transfer })}`;
  await writes(kaito, `POST ${path}/statements`, { evidence: [await town.files(kaito)] });
  const { statements } = await town.reads<{ statements: [{ key: string }] }>(merle, path);
  await writes(merle, `PUT ${path}/statements/${statements[0].key}`);
  await writes(arno, `POST ${path}/opinions`, { finding: 'upheld' });
  await writes(arno, `POST ${path}/remedy/closure`);
}

async function underProtocol(town: MarkedTown, material: string): Promise<void> {
  const { zara, kaito, merle, wilma, meridian, works, writes, creates } = town;
  await lot(town, { material, custodian: works });
  await town.passes({});
  await writes(wilma, 'POST /reports', { party: works, protocol: material, clause: 'yearly' });

  const kept = await lot(town, { material });
  await town.refuses('DeniedByProtocol', merle, 'POST /requests', { party: meridian, lot: kept, purpose: 'Wire' });
  const to = await creates(zara, 'POST /parties', { kind: 'external' });
  await town.passes({ minutes: 1 });
  const truck = { to, lines: [{ lot: kept, quantity: kg(50) }], occurredAt: town.ago(0) };
  await writes(zara, `POST /breaches/${await creates(kaito, 'POST /breaches', truck)}/refusal`);
  const breach = `/breaches/${await town.makes(kaito, 'POST /breaches', truck)}`;
  await writes(kaito, `POST ${breach}/explanation`);
  await town.does(zara, `POST ${breach}/confirmation`);
}

async function runs(town: MarkedTown): Promise<void> {
  const { zara, kaito, wilma, works: facility, marks, writes, creates, does } = town;
  await marks.keptPrivate(() => writes(zara, `PUT /parties/${facility}/name`));
  await does(wilma, `PUT /facilities/${facility}`, { type: 'bioloom', state: 'in-use' });
  const made = { outputs: [{ material: MATERIAL, quantity: kg(8) }], losses: [{ mass: kg(2) }] };
  const inputs = [{ material: MATERIAL, quantity: kg(10) }];
  const recipe = await creates(wilma, `POST /facilities/${facility}/recipes`, { tolerance: 5, inputs, ...made });
  async function run() {
    const input = await lot(town, { custodian: facility });
    const id = await creates(wilma, 'POST /runs', { facility, recipe, inputs: [{ lot: input }], ...made });
    return { input, path: `/runs/${id}` };
  }
  const { input, path } = await run();
  await writes(kaito, `POST ${path}/review`);
  await writes(wilma, `POST ${path}/corrections`, { lots: [{ lot: input, quantity: kg(10) }] });
  await writes(wilma, `POST ${(await run()).path}/cancellation`);
}

async function incidents(town: MarkedTown, site: string): Promise<void> {
  const { zara, oren, mira, kaito, chio, meridian, writes, creates, makes, does } = town;
  await writes(zara, `POST /incidents/plans/${site}`, { phone: '020 7946 0123' });
  await writes(zara, 'POST /incidents/emergency-number', { number: '020 7946 0999' });
  await writes(mira, 'POST /reported-attempts', { channel: 'gate', party: meridian });
  const sabotage = `/sabotage/${await creates(mira, 'POST /sabotage', { evidence: [await town.files(mira)] })}`;
  await writes(mira, `PUT ${sabotage}/statement`);
  await writes(oren, `POST ${sabotage}/corroborations`);

  const mistake = `/incidents/${await makes(zara, 'POST /incidents', { kind: 'leak' })}`;
  await writes(zara, `POST ${mistake}/location`);
  await writes(zara, `POST ${mistake}/false-alarm`);
  await writes(zara, `PUT ${mistake}/false-alarm`);

  const { id, secret } = (await writes(zara, 'POST /devices', { site })).body;
  const { body } = await writes({ id: String(id), token: String(secret) }, 'POST /device-alarms', { kind: 'heat' });
  const incident = String(body['incident']);
  const path = `/incidents/${incident}`;
  await writes(chio, 'POST /live', { occasion: 'incident', page: incident, delayMinutes: 0 });
  await writes(kaito, `POST ${path}/notes`);
  await writes(kaito, `POST ${path}/countdown`, { endsAt: town.in({ hours: 3 }) });
  const task = `${path}/tasks/${await creates(kaito, `POST ${path}/tasks`)}`;
  await does(mira, `POST ${task}/taking`, { minutes: 30 });
  await writes(mira, `PUT ${task}`);
  await writes(mira, `POST ${task}/reports`, { minutes: 30 });
  await writes(mira, `POST ${task}/completion`);
  await writes(kaito, `POST ${path}/closure`);
  await writes(zara, `PUT ${path}/closure`);
}

async function gathering(town: MarkedTown): Promise<void> {
  const { chio, mira, anybody, writes, creates } = town;
  const times = { startsAt: town.in({}), endsAt: town.in({ days: 1 }) };
  const plan = { ...times, programme: [times] };
  await writes(mira, `POST /gatherings/${await creates(mira, 'POST /gatherings', plan)}/cancellation`);
  const id = await creates(mira, 'POST /gatherings', plan);
  await writes(mira, `PUT /gatherings/${id}`, plan);
  await writes(mira, `POST /gatherings/${id}/announcements`);
  await writes(chio, 'POST /live', { occasion: 'gathering', page: id, delayMinutes: 0 });
  await writes(chio, `PUT /live/${id}`, { delayMinutes: 0 });
  await writes(chio, `POST /live/${id}/lines`);

  const ice = { kind: 'things', amount: 100 };
  const until = town.in({ hours: 6 });
  const call = await creates(mira, 'POST /calls-for-help', { occasion: 'gathering', subject: id, until, needs: [ice] });
  await writes(mira, `PUT /calls-for-help/${call}`, { until, needs: [{ ...ice, need: 1 }] });
  const { code } = await town.reads(mira, `/calls-for-help/${call}`);
  await writes(anybody, `POST /help/${call}/${String(code)}/pledges`, { need: 1, amount: 40, dueAt: until });
}

async function chronicle(town: MarkedTown, protocol: string): Promise<void> {
  const { zara, chio, writes, creates } = town;
  const quote = { kind: 'protocol', subject: protocol, position: await town.head() };
  const story = await creates(chio, 'POST /stories', { claim: {}, quote });
  const path = `/stories/${story}`;
  await writes(chio, `POST ${path}/publication`);
  await writes(chio, `PUT ${path}/draft`, { claim: {} });
  await writes(chio, `POST ${path}/corrections`);
  await writes(chio, `POST ${path}/earlier-versions/withdrawal`);
  const withdrawn = `/stories/${await creates(chio, 'POST /stories')}`;
  await writes(chio, `POST ${withdrawn}/publication`, { byline: null });
  await writes(chio, `POST ${withdrawn}/withdrawal`);

  // A report of the year lists its votes, as far as visitors may see them.
  const year = town.in({}).slice(0, 4);
  const report = { stories: [story], from: `${year}-01-01`, to: `${year}-12-31` };
  await writes(chio, `PUT /documentaries/${await creates(chio, 'POST /documentaries', report)}`, report);

  const other = await openOtherTown();
  await writes(zara, 'POST /neighbours', { address: other.url }).finally(other.close);
}

/** The charter must allow pictures. */
export async function publishPicture({ chio, url, writes, creates, does }: MarkedTown): Promise<void> {
  const medium = await addPicture(url, chio);
  await writes(chio, `PUT /media/${medium}/description`, { consent: 'agreed' });
  const story = `/stories/${await creates(chio, 'POST /stories')}`;
  await does(chio, `POST ${story}/draft/media`, { medium });
  await writes(chio, `POST ${story}/publication`);
}

async function people(town: MarkedTown): Promise<void> {
  const { zara, oren, iva, arno, marks, writes, creates, does } = town;
  await writes(zara, 'POST /access-keys', { kind: 'screen' });
  await writes(zara, 'POST /sign-ins', { person: zara.id });
  await writes(zara, 'PUT /my-page/contact', { address: `${newWord()}@quay.example` });
  await writes(zara, 'POST /my-page/calendar/addresses');

  const applicant = await town.applicant('Rudo');
  await writes(applicant, `PUT /persons/${applicant.id}/name`);
  await writes(zara, `POST /members/${applicant.id}/refusal`);
  await writes(applicant, 'POST /membership/appeal');

  const suspended = await town.member('Tibor');
  const suspension = `/members/${suspended.id}/suspension`;
  const motion = positionOf(await writes(zara, `POST ${suspension}`, { ground: 'threat-or-violence' }));
  await does(oren, `POST ${suspension}/confirmation`, { motion });
  await writes(suspended, 'POST /membership/appeal');
  await town.passes({});
  await writes(arno, `POST ${suspension}/opinions`, { finding: 'upheld' });

  const rejected = await town.makes(zara, 'POST /register/persons', { name: 'Philippa' });
  await writes(oren, `POST /register/imports/${rejected}/rejection`);
  const added = await creates(zara, 'POST /register/persons');
  for (const steward of [oren, iva]) await does(steward, `POST /register/imports/${added}/confirmation`);
  await town.passes({ minutes: 1 });
  await town.uploads(zara, '/register/imports', 'text/csv', `number,name\n7,${marks.add('a name in a register')}`);
}
