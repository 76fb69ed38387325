// Voters and trustees on the command line: what they make stays on their machine, and the service gets what is sealed.
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, jest, test } from '@jest/globals';
import { begin } from './biolithic.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { Commands } from '#http';
import { runtimeRejections } from '#runtime';
import { sealBallot, type Sealing } from '#governance/voting/sealing.ts';
import type { Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

let town: TestTown;
let files: ReturnType<typeof temporaryDirectory>;

beforeAll(async () => {
  files = temporaryDirectory();
  town = await openTown({ rules: { token: { days: 365 } } });
});
afterAll(async () => {
  await town.close();
  files.remove();
});

/** As typed by somebody on a machine of the own. */
const types = async (who: Person, ...args: readonly string[]) => {
  const { code, stdout, stderr } = await begin([...args, '--url', who.url], {
    env: { BIOLITHIC_CLIENT_TOKEN: who.token ?? '' },
  }).ended;
  return code === 0 ? (stdout || stderr).trim() : `${code} ${stderr.trim()}`;
};

test('a sealed vote runs from the trustees’ keys to the count', async () => {
  const { zara, oren, iva } = town;
  const { body } = await oren.posts('/proposals', {
    title: 'Quietly',
    prose: 'So.',
    measure: { kind: 'resolution' },
    privacy: 'sealed',
  });
  const proposal = body.id as string;
  await oren.posts(`/proposals/${proposal}/submission`);
  await zara.posts(`/proposals/${proposal}/admission`);
  const hers = join(files.path, 'iva');
  const his = join(files.path, 'oren');
  const trusteeKeys: string[] = [];
  for (const [who, keys] of [
    [iva, hers],
    [oren, his],
    [zara, join(files.path, 'zara')],
  ] as const)
    trusteeKeys.push(await types(who, 'trustee', 'bring', proposal, '--keys', keys));
  expect(trusteeKeys).toEqual(trusteeKeys.map(() => expect.stringMatching(/^[\w-]{43}$/)));
  expect(readdirSync(hers)).toEqual([`${trusteeKeys[0]}.key`]);
  expect(statSync(join(hers, `${trusteeKeys[0]}.key`)).mode & 0o077).toBe(0);
  expect((await zara.posts(`/proposals/${proposal}/freeze`, { trusteeKeys })).status).toBe(200);
  await town.passes({ days: 3 });
  expect(await types(zara, 'ballot', proposal, 'yes', '--print')).toMatch(/^sealed\.[\w-]+$/);
  expect(await types(zara, 'ballot', proposal, 'yes-and-no')).toContain('2 biolithic: InvalidChoice');
  expect(await types(oren, 'ballot', proposal, 'well')).toContain(
    '2 biolithic: InvalidChoice: well would be spoiled; what can be said is: yes, no, abstain',
  );
  expect(await types(zara, 'ballot', proposal, 'yes')).toBe('Your ballot is sealed, and cast: yes');
  expect(await types(iva, 'ballot', proposal, 'no')).toBe('Your ballot is sealed, and cast: no');
  expect(await types(iva, 'trustee', 'release', proposal, '--keys', hers)).toContain('1 biolithic: WrongPhase');
  const { vote, sealing } = (await oren.reads(`/proposals/${proposal}/sealing`)).body as {
    vote: string;
    sealing: Sealing;
  };
  expect(
    (
      await oren.puts(`/proposals/${proposal}/ballot`, {
        choice: await sealBallot(sealing, { vote, voter: oren.id }, 'well'),
      })
    ).status,
  ).toBe(200);
  await town.passes({ days: 7 });
  expect(await types(iva, 'trustee', 'release', proposal, '--keys', files.path)).toContain('2 biolithic: NoKey');
  for (const [who, keys] of [
    [iva, hers],
    [oren, his],
  ] as const)
    expect(await types(who, 'trustee', 'release', proposal, '--keys', keys)).toBe('Your key is released.');
  const counted = await town.passes({ seconds: 1 });
  expect((await zara.reads(`/proposals/${proposal}`, counted)).body).toMatchObject({
    certificate: { yes: 1, no: 1, spoiled: 1 },
  });
  const { stdout } = await begin(['recount', proposal, '--data', town.service.data]).ended;
  expect(stdout).toContain('Spoiled     1: the keys on record open none of them\nThe certificate agrees.');
});

test('a secret ballot is cast although its answer is lost, and only the service’s secrets recount it', async () => {
  const { zara, oren, iva } = town;
  const { body } = await oren.posts('/proposals', {
    title: 'Discreetly',
    prose: 'So.',
    measure: { kind: 'resolution' },
    privacy: 'secret',
  });
  const proposal = body.id as string;
  await oren.posts(`/proposals/${proposal}/submission`);
  for (const step of ['admission', 'freeze']) await zara.posts(`/proposals/${proposal}/${step}`);
  await town.passes({ days: 3 });
  const commands = town.service.service.edge.app.get(Commands);
  const run = commands.run.bind(commands);
  jest.spyOn(commands, 'run').mockImplementationOnce(async (...sent) => {
    await run(...sent);
    throw runtimeRejections.OutcomeUnknown();
  });
  for (const [who, choice] of [
    [zara, 'yes'],
    [oren, 'yes'],
    [iva, 'no'],
  ] as const)
    expect(await types(who, 'ballot', proposal, choice)).toBe(`Your ballot is cast: ${choice}`);
  await town.passes({ days: 7 });
  const recounts = async (...args: readonly string[]) =>
    await begin(['recount', proposal, '--data', town.service.data, ...args]).ended;
  expect((await recounts()).stdout).toMatch(/recounted +2 +1 +0 +3 +passed/);
  expect(await recounts('--secrets', join(files.path, 'none'))).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('BallotsKeyNeeded'),
  });
});
