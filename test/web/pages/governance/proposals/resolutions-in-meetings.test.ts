// What meetings decide reaches the rule book, and their minutes say which resolution a vote ended.
import { expect, test } from '@jest/globals';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { LASTING_EMERGENCY, openTownWithCast } from '../../../../support/town-with-cast.ts';
import { openAssembly } from '../../../../governance/room/assembly.ts';

test('a motion from the floor can be something to do once, and the minutes name it when a vote ends it', async () => {
  const a = await openAssembly();
  const rosa = await browserOf(a.town.service, a.rosa.id);
  const session = await a.opens(await a.calls(), a.members);
  async function carry(proposal: string): Promise<void> {
    expect(await a.triesVote(session, proposal)).toBe('opened');
    await a.cast(proposal, Array<string>(a.members.length).fill('yes'));
    await a.town.passes({ minutes: 30 });
  }
  const { location } = await rosa.send(`/sessions/${session}/motions`, { text: 'Buy a scale', 'once:boolean': 'on' });
  const scale = location?.split('#item-')[1] ?? '';
  await carry(scale);
  expect((await rosa.open('/protocols')).text).toContain(
    'Buy a scale It is something to do once. Adopted by the members',
  );
  await carry(await a.moves(session, 'Save the money', { kind: 'resolution', ends: scale }));
  expect((await rosa.open(`/sessions/${session}/minutes`)).text).toContain('It ends the resolution “Buy a scale”.');
  await a.town.close();
});

test('the book says that an emergency meeting raised a barrier, and later that the members confirmed it', async () => {
  const town = await openTownWithCast();
  const { zara, does } = town;
  await town.approves({ kind: 'change-rules', rules: { emergency: LASTING_EMERGENCY } });
  const readBook = async () => (await new Browser(town.url).open(`/protocols?waitFor=${await town.passes({})}`)).text;
  const scope = { materials: 'all', parties: 'all-external', exceptions: [] };
  const barrier = { kind: 'raise-barrier', scope, transit: 'return', reasons: 'A raid.', until: town.in({ days: 9 }) };
  const proposal = await town.admitted('Shut the gate', barrier);
  const convening = { title: 'The raid', place: 'The gate', kind: 'emergency', proposals: [proposal] };
  const at = `/sessions/${await town.makes(zara, 'POST /sessions', convening)}`;
  await does(zara, `POST ${at}/opening`);
  for (const one of town.voters) await does(one, `PUT ${at}/presence`);
  await does(zara, `POST ${at}/votes`, { proposal });
  await town.expectState(proposal, 'voting');
  await town.votes(proposal);
  await town.passes({ minutes: 5 });
  expect(await readBook()).toMatch(/Shut the gate .* Raised by an emergency meeting, \d+ \w+ \d{4}, 6 to 0/);
  await town.approves({ kind: 'ratify-emergency', decision: proposal });
  expect(await readBook()).toMatch(
    /emergency meeting, \d+ \w+ \d{4}, 6 to 0 · Confirmed by the members, \d+ \w+ \d{4}, \d to 0/,
  );
  await town.passes({ days: 9 });
  expect(await readBook()).not.toContain('Shut the gate');
  await town.close();
});
