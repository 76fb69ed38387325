// What surrounds a vote in the room: the emails before and after it, a dispute, and its case file.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { roundsChecked } from '../../support/case-file.ts';
import { smtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { election, openAssembly, type Assembly } from './assembly.ts';

let server: SmtpServer;
let a: Assembly;

beforeAll(async () => {
  server = await smtpServer();
  a = await openAssembly({}, ['--mail', `smtp://127.0.0.1:${server.port}?from=town@quay.example`]);
  await a.dina.puts('/my-page/contact', { address: 'dina@quay.example' });
  await a.town.passes({ seconds: 1 });
  const code = /: ([0-9a-f]{12})$/m.exec(server.taken.at(-1)?.message ?? '')?.[1];
  await a.town.does(a.dina, 'POST /my-page/contact/confirmation', { code });
});
afterAll(async () => {
  await a.town.close();
  await server.close();
});

/** The emails that Dina gets from an act: their kinds, each with the proposals that it announces. */
async function mailAfter(act: () => Promise<unknown>): Promise<string[]> {
  await a.town.passes({ seconds: 1 });
  const before = server.taken.length;
  await act();
  await a.town.passes({ seconds: 1 });
  return server.taken.slice(before).map(({ message }) => {
    const kind = /^Message-ID: <([a-z-]+)-[0-9a-f]{12}\./m.exec(message)?.[1];
    return [kind, ...[...message.matchAll(/^- (\w+)/gm)].map(([, title]) => title)].join(' ');
  });
}

test('a member at home is told of every announced proposal, and of the vote only its result', async () => {
  const { town, zara } = a;
  const [bench, roof, gate] = [await a.admitted('Bench'), await a.submitted('Roof'), await a.admitted('Gate')];
  let session = '';
  expect(await mailAfter(async () => (session = await a.calls([bench, roof], 74)))).toEqual(['session Bench']);
  expect(await mailAfter(() => town.does(zara, `POST /proposals/${roof}/admission`, { textRevision: 1 }))).toEqual([
    'session Bench Roof',
  ]);
  const lists = (...proposals: string[]) => town.does(zara, `PUT /sessions/${session}/agenda`, { proposals });
  const door = await a.admitted('Door');
  expect(await mailAfter(() => lists(bench, roof, gate, door))).toEqual(['session Bench Roof Gate Door']);
  const later = await a.calls([], 200);
  const relists = () => town.does(zara, `PUT /sessions/${later}/agenda`, { proposals: [gate] });
  expect(await mailAfter(relists)).toEqual(['session Gate']);

  await a.opens(session, a.members.slice(0, 5), 74);
  expect(await mailAfter(async () => lists(bench, roof, gate, await a.admitted('Late')))).toEqual([]);
  const votes = async () => {
    await a.triesVote(session, bench);
    await town.passes({ minutes: 12 });
    await a.cast(bench, Array(5).fill('yes'));
    await town.passes({ minutes: 1 });
  };
  expect(await mailAfter(votes)).toEqual(['result']);
});

test('a close vote can be disputed and annulled, and its case file recounts every round', async () => {
  const { town } = a;
  const session = await a.opens(await a.calls(), a.members.slice(0, 6));
  const van = await a.moves(session, 'Van');
  for (const yes of [4, 5]) {
    await a.triesVote(session, van);
    await a.cast(van, Array(yes).fill('yes'));
    await town.passes({ minutes: 15 });
  }
  const claim = { irregularity: 'miscount', affected: 1, remedy: 'annul', reasons: 'João’s phone was not his.' };
  const dispute = await town.makes(a.dina, `POST /proposals/${van}/disputes`, claim);
  await town.passes({});
  for (const judge of a.members)
    await town.tries(judge, `POST /proposals/${van}/disputes/${dispute}/opinions`, {
      finding: 'upheld',
      reasons: 'So.',
    });
  await town.passes({ days: 8 });
  expect((await a.shown(van)).state).toBe('annulled');
  expect(await roundsChecked({ url: town.url, token: a.dina.token }, van)).toEqual(['ballots', 'ballots, annulled']);
});

test('neither a missing ballot nor a second round that waits for the first counts as overdue work', async () => {
  const { town } = a;
  const overdue = async () => {
    const metrics = await (
      await fetch(`${town.url}/metrics`, { headers: { authorization: `Bearer ${(await town.operator()).token}` } })
    ).text();
    return metrics.match(/^biolithic_overdue_obligations.* [1-9]\d*$/gm) ?? [];
  };
  const first = await a.admitted('Board', election(a.members.slice(0, 4), 3));
  const session = await a.opens(await a.calls([first]), a.members.slice(0, 6));
  await a.triesVote(session, first);
  await a.cast(first, ['c0,c1', 'c0,c1', 'c0']);
  await town.passes({ minutes: 5 });
  expect(await overdue()).toEqual([]);

  await town.passes({ minutes: 10 });
  const second = await town.makes(a.zara, `POST /proposals/${first}/runoff`);
  await town.passes({});
  await a.cast(second, Array(6).fill('c3'));
  await town.passes({ minutes: 15 });
  expect((await a.shown(second)).state).toBe('passed');
  expect(await overdue()).toEqual([]);
  expect(await roundsChecked({ url: town.url, token: a.dina.token }, second)).toEqual(['turnout']);
});
