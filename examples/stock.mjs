// A projection of your own: follows the feed, keeps our stock of each material, and resumes where it stopped.
// It remembers each lot's mass and owner, because what an outside party owns is not our stock.
//   URL=http://127.0.0.1:2147 TOKEN=… node stock.mjs
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

const authorised = { Authorization: `Bearer ${process.env.TOKEN}` };
const GRAMS = { GRM: 1n, KGM: 1000n, TNE: 1000000n };
const empty = () => ({ position: 0, lots: {}, outsiders: {}, kilograms: {} });
let state = existsSync('stock.json') ? JSON.parse(readFileSync('stock.json', 'utf8')) : empty();
let saving;

function setLot(lot, { material, owner }, { amount, unit }) {
  if (!GRAMS[unit]) return; // Litres and pieces have no mass.
  const [whole, fraction = ''] = amount.split('.');
  state.lots[lot] = { material, owner, nanograms: String(BigInt(whole + fraction.padEnd(9, '0')) * GRAMS[unit]) };
}

function setOwner(lot, owner) {
  if (state.lots[lot]) state.lots[lot].owner = owner;
}

const on = {
  'community.party-registered.v1': ({ party, kind }) => (state.outsiders[party] = kind !== 'facility'),
  'custody.lot-registered.v1': (data) => setLot(data.lot, data, data.quantity),
  'custody.quantity-booked.v1': (data) => setLot(data.lot, data, data.left),
  'custody.lot-split.v1'(data) {
    setLot(data.lot, data, data.left);
    setLot(data.part, data, data.quantity);
  },
  'custody.lot-merged.v1'(data) {
    delete state.lots[data.lot];
    setLot(data.into, data, data.total);
  },
  'custody.offer-accepted.v1': ({ lot, passes, owner, to }) => setOwner(lot, passes === 'custody' ? owner : to),
  'custody.transfer-cancelled.v1': ({ lot, owner }) => setOwner(lot, owner),
};
const feed = `${process.env.URL}/feed?types=${Object.keys(on)}`;

function apply({ type, position, time, data }) {
  on[type](data);
  Object.assign(state, { position, time });
  saving ??= setTimeout(saveAndPrint, 200);
}

function saveAndPrint() {
  saving = undefined;
  const totals = new Map();
  for (const { material, owner, nanograms } of Object.values(state.lots))
    totals.set(material, (totals.get(material) ?? 0n) + (state.outsiders[owner] ? 0n : BigInt(nanograms)));
  const before = state.kilograms;
  state.kilograms = Object.fromEntries([...totals].map(([material, total]) => [material, Number(total) / 1e12]));
  // Save the lots and the position in one step, so that a crash neither skips nor repeats an event.
  writeFileSync('stock.tmp', JSON.stringify(state), { flush: true });
  renameSync('stock.tmp', 'stock.json');
  for (const [material, kilograms] of Object.entries(state.kilograms))
    if (kilograms !== before[material]) console.log(`${material}: ${kilograms} kg`);
}

// After a restore from a backup, our last event may be gone, and its position may belong to another one.
async function isStillInLog({ position, time }) {
  const response = await fetch(`${process.env.URL}/events?after=${position - 1}&limit=1`, { headers: authorised });
  const text = await response.text();
  if (!response.ok && !text.includes('PositionBeyondHead')) throw new Error(text);
  const event = JSON.parse(text || '{}');
  return event.position === position && event.time === time;
}

while (true) {
  try {
    if (state.position > 0 && !(await isStillInLog(state))) {
      console.log('The history has changed. Starting again.');
      state = empty();
    }
    const headers = { ...authorised, 'Last-Event-ID': state.position };
    const response = await fetch(feed, { headers });
    if (!response.ok) throw new Error(await response.text());
    for await (const line of createInterface({ input: Readable.fromWeb(response.body) })) {
      if (line.startsWith('data: ')) apply(JSON.parse(line.slice(6)));
    }
  } catch (error) {
    console.error(error.message);
  }
  await sleep(1000);
}
