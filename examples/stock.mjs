// A projection of your own: follows the feed, keeps the kilograms of each material, and resumes where it stopped.
// Only two events change how much there is. Splits, merges and handovers just move material around.
//   URL=http://127.0.0.1:2147 TOKEN=… node stock.mjs
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

const feed = `${process.env.URL}/feed?types=custody.lot-registered.v1,custody.quantity-booked.v1`;
const authorised = { Authorization: `Bearer ${process.env.TOKEN}` };
const GRAMS = { GRM: 1n, KGM: 1000n, TNE: 1000000n };
const EMPTY = { position: 0, nanograms: {} };
let state = existsSync('stock.json') ? JSON.parse(readFileSync('stock.json', 'utf8')) : EMPTY;

function apply({ position, time, data }) {
  const { amount, unit } = data.change ?? data.quantity;
  if (!GRAMS[unit]) return; // Litres and pieces have no mass.
  const [whole, fraction = ''] = amount.split('.');
  const total = BigInt(state.nanograms[data.material] ?? 0) + BigInt(whole + fraction.padEnd(9, '0')) * GRAMS[unit];
  // Save the totals and the position in one step, so that a crash neither skips nor repeats an event.
  const next = { position, time, nanograms: { ...state.nanograms, [data.material]: String(total) } };
  writeFileSync('stock.tmp', JSON.stringify(next), { flush: true });
  renameSync('stock.tmp', 'stock.json');
  state = next;
  console.log(`${data.material}: ${Number(total) / 1e12} kg`);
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
      state = EMPTY;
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
