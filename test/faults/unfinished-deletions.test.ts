// A crash comes between an erasure or a withdrawal and the deletion of its file.
import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, jest, test } from '@jest/globals';
import { mediaView } from '#chronicle/media';
import { fileUsesView } from '#defence/defence-log';
import { LiveViews } from '#engine/runtime/views/live-views.ts';
import { runtimeRejections } from '#runtime';
import { addPicture, EVERYTHING_PUBLIC } from '../chronicle/media/pictures.ts';
import { startTestService } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

const data = temporaryDirectory();
afterAll(() => data.remove());

const building = new Set<string>();
const refusedReads = new Set<string>();

async function leaveFilesBehind(): Promise<string[]> {
  const here = await startTestService({ data: data.path });
  try {
    const town = await TestTown.found(here, { publicity: EVERYTHING_PUBLIC });
    const medium = await addPicture(town.url, town.zara);
    const { withdrawal } = (await town.does(town.zara, `GET /media/${medium}`)).body;
    await town.does(town.anybody, `POST ${new URL(String(withdrawal)).pathname}`, {});
    const una = await town.member('Una');
    const { hash } = (await una.brings('An identity card', 'text/plain')).body as { hash: string };
    building.add(fileUsesView.name);
    await town.does({ id: '', token: await here.operatorToken() }, 'POST /erasures', { person: una.id });
    await here.close();
    const picture = join(data.path, 'evidence/published', medium);
    renameSync(`${picture}.withdrawn`, picture);
    return [picture, join(data.path, 'evidence', hash.slice(0, 2), hash)];
  } finally {
    await here.close();
  }
}

test('the next start deletes the files, even if it has to wait for their views to be built', async () => {
  const { read } = LiveViews.prototype;
  jest.spyOn(LiveViews.prototype, 'read').mockImplementation(function (this: LiveViews, view, at) {
    if (!building.has(view.name)) return read.call(this, view, at);
    refusedReads.add(view.name);
    return Promise.reject(runtimeRejections.ViewLagging({ view: view.name, state: 'building' }));
  });
  const files = await leaveFilesBehind();
  refusedReads.clear();
  building.add(mediaView.name);
  const here = await startTestService({ data: data.path });
  try {
    await until(() => refusedReads.size === 2);
    expect(files.map((file) => existsSync(file))).toEqual([true, true]);
    building.clear();
    await until(() => !files.some((file) => existsSync(file)));
  } finally {
    await here.close();
  }
});
