// A town with something to tell: a vote, a refusal, some tonnage, and a story that quotes them.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { addPicture } from '../media/pictures.ts';
import { openTownWithYard } from '../../support/town-builders.ts';

export type TownWithStory = Awaited<ReturnType<typeof openTownWithStory>>;

export async function openTownWithStory() {
  const town = await openTownWithYard();
  const { zara, does, makes, service } = town;
  const material = await town.material('Copper');
  const lot = await town.lot(material, 1200);
  await town.enacts('keep-copper', [
    { kind: 'untouchable', id: 'copper', materials: [material], parties: [town.meridian] },
  ]);
  await town.tries(town.rana, 'POST /requests', { party: town.meridian, lot, purpose: 'Cables' });

  /** Gives the id of a draft. */
  const drafts = (title: string, text: string) => makes(zara, 'POST /stories', { title, text });
  const publishes = (story: string) => does(zara, `POST /stories/${story}/publication`, {});

  const story = await drafts('The copper stays', 'We adopted [1] and kept [2].\n\n[3]');
  const position = await town.passes({});
  for (const quote of [
    { kind: 'protocol', subject: 'keep-copper' },
    { kind: 'total', subject: 'inStock' },
  ])
    await does(zara, `POST /stories/${story}/draft/quotes`, { ...quote, position });
  const picture = await addPicture(service.url, zara, 'Two people carry a bale.');
  await does(zara, `POST /stories/${story}/draft/media`, { medium: picture });
  await publishes(story);
  return Object.assign(town, { copper: material, story, picture, drafts, publishes });
}

export async function download(url: string, headers: Readonly<Record<string, string>> = {}): Promise<Buffer> {
  const response = await fetch(url, { headers });
  if (!response.ok) throw new Error(await response.text());
  return Buffer.from(await response.arrayBuffer());
}

export function unpack(zip: Uint8Array, folder: string): void {
  for (const [path, bytes] of Object.entries(unzipSync(zip))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes);
  }
}
