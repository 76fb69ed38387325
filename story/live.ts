// Iva Lumin reports live from the Post-Consumer Carnival, ten minutes behind.
import type { Json, Script } from './script.ts';

const PAGE = '/live/{carnival}';
const delayMinutes = 10;

/** What she posts on each evening in September. */
const EVENINGS: Readonly<Record<number, readonly Json[]>> = {
  14: [
    {
      text: 'Eleven empty barges are anchored off the river mouth. We have opened anyway.',
      medium: '{barges-picture}',
    },
    { text: 'The soup kitchen from upriver has sent six cooks. Supper is at six, for everybody.' },
  ],
  15: [{ text: 'Fourteen more requests for our material today. One was called a health inspection. We said no.' }],
  16: [{ text: 'The Quay Gate is blocked. Our guests walk round by the dyke, and some bring their broken radios.' }],
  17: [{ text: 'A child has mended a kettle, and now refuses to give it back to her grandfather.' }],
  18: [{ text: 'They keep asking for the great canopy. It is safe, and that is all we will say.' }],
  19: [{ text: 'The Quay Gate is open again. The barges are still empty.' }],
  20: [{ text: 'The last supper is on the tables. In seven days they asked 98 times, and got nothing.' }],
};

export function ivaGoesLive(s: Script): void {
  const sentence = 'The barges are waiting, and the Carnival has begun.';
  s.send(
    'iva',
    'POST /live',
    { occasion: 'gathering', page: '{carnival}', sentence, delayMinutes },
    { tell: '14 September. Iva Lumin opens a live page for the Carnival. It runs ten minutes behind.' },
  );
}

/** She says too much, and takes it back in time. */
function slip(s: Script): void {
  s.send(
    'iva',
    `POST ${PAGE}/lines`,
    { text: 'Kaito is taking soup to the canopy’s hiding place.' },
    { save: { slip: 'id' } },
  );
  s.pass(0.05);
  s.send('iva', `DELETE ${PAGE}/lines/{slip}`, undefined, {
    tell: 'One of Iva’s lines would lead the barges to the canopy. She takes it down before the delay is over.',
  });
}

export function ivaReports(s: Script, day: number): void {
  for (const line of EVENINGS[day] ?? []) s.send('iva', `POST ${PAGE}/lines`, line);
  if (day === 16)
    s.send('iva', `PUT ${PAGE}`, { sentence: 'The gate is blocked. The Carnival goes on.', delayMinutes });
  if (day === 18) slip(s);
  if (day !== 20) return;
  s.send('iva', `PUT ${PAGE}`, { sentence: 'The Carnival is over, and the barges leave empty.', delayMinutes });
  s.send('iva', `POST ${PAGE}/end`);
  s.pass(0.25);
  s.send(undefined, `GET ${PAGE}`, undefined, { answer: { state: 'ended', figures: { refusals: 98, helpers: 6 } } });
}
