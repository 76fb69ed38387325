// A projection of one's own, from the command line: edited, verified, rebuilt, restored and left out.
import { readdirSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { loadsProjection, writeProjections } from '../support/own-projection.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { biolithic, STORY, withTrial } from './biolithic.ts';

const parties = (value: string) => `export default {
  tables: { party: { value: 'text' } },
  on: { 'community.founded.v2': ({ data }, { party }) => party.put(data.community, { value: ${value} }) },
  query: { table: 'party' },
};`;

test('the command line knows a projection from the data, until a start leaves it out', async () => {
  const { path, remove } = temporaryDirectory();
  const data = `${path}/data`;
  const run = async (...args: string[]) => {
    const { code, stdout, stderr } = await biolithic(...args, '--data', data);
    return `${code} ${stdout}${stderr}`;
  };
  const serve = (files: Record<string, string>, use: (url: string) => Promise<void>) =>
    withTrial(data, use, writeProjections(path, files));
  try {
    await serve(
      { 'town.mjs': parties('data.name'), 'wrong.mts': loadsProjection({ event: 'a.b.v1' }) },
      async (url) => {
        expect(await run('play', '--url', url, `${STORY}first-day.jsonl`)).toMatch(/^0 /);
        expect(await run('status')).toMatch(
          /^1 .*own-town .* live.*wrong.mts:5: there is no event a.b.v1.*mend its file/s,
        );
        expect(await run('rebuild', 'own-town')).toMatch(/^0 .*swapped in/s);
        writeProjections(path, { 'town.mjs': 'half an edit' });
        expect(await run('rebuild', 'own-town')).toMatch(/^1 .*has changed since the start/s);
      },
    );
    expect(await run('verify', 'views', 'own-town')).toMatch(/^0 .*own-town .* 1 +equal/s);
    expect(await run('rebuild', 'own-town')).toMatch(/^0 .*Built own-town/s);
    const restored = `${path}/restored`;
    const [backup = ''] = (await biolithic('backup', `${path}/backups`, '--data', data)).stdout.split(': ');
    expect(await biolithic('restore', backup, '--data', restored)).toMatchObject({ code: 0 });
    const rebuild = async () => (await biolithic('rebuild', 'own-town', '--data', restored)).code;
    expect(await withTrial(restored, rebuild, writeProjections(path, { 'town.mjs': parties('data.name') }))).toBe(0);
    expect((await biolithic('verify', 'views', 'own-town', '--data', restored)).stdout).toMatch(/ 1 +equal/);
    const before = readdirSync(`${data}/projections`);

    await serve({ 'town.mjs': parties('String(Math.random())') }, async () => {
      expect(await run('rebuild', 'own-town')).toMatch(/^0 /);
      expect(await run('verify', 'views', 'own-town')).toMatch(/^1 .*DIFFERS/s);
    });
    expect(readdirSync(`${data}/projections`)).not.toContain(before[0]);

    writeProjections(`${data}/projections`, { 'kept-1': 'an operator’s own file' });
    await withTrial(data, async () => expect(await run('status')).not.toContain('own-'));
    expect(readdirSync(`${data}/projections`)).toEqual(['kept-1']);
    expect(await run('log', '--type', 'community.fonded')).toMatch(/^2 .*use community.founded.v2/);
    expect(await run('log', '--type', 'community.founded', 'swept')).toMatch(/^0 .*founded.v2.*no event swept/s);
  } finally {
    remove();
  }
});
