// Eight members with the settings of "A small group", who call a meeting and vote there, over HTTP.
import { PRESETS } from '#web/pages/community/founding/presets.ts';
import type { Townsperson } from '../../support/person.ts';
import { openTown } from '../../support/town-builders.ts';

export type Assembly = Awaited<ReturnType<typeof openAssembly>>;

export const RESOLUTION = { kind: 'resolution' };

export const election = (people: readonly Townsperson[], seats: number) => ({
  kind: 'choose-one',
  method: 'approval',
  seats,
  replacesHolders: true,
  options: people.map(({ id }, n) => ({
    option: `c${n}`,
    title: 'A member becomes a steward',
    prose: 'A member becomes a steward',
    measure: { kind: 'grant-role', person: id, role: 'steward' },
  })),
});

export async function openAssembly(rules: object = {}, argv: string[] = []) {
  const town = await openTown({ argv, rules: { ...PRESETS[0].rules, token: { days: 365 }, ...rules } });
  const { zara, oren, iva, does, makes } = town;
  const others: Townsperson[] = [];
  for (const name of ['Rosa', 'João', 'Bea', 'Caio', 'Dina']) others.push(await town.member(name));
  const [rosa, joao, bea, caio, dina] = others as [Townsperson, Townsperson, Townsperson, Townsperson, Townsperson];
  const members = [zara, oren, iva, ...others];

  async function submitted(title: string, measure: object = RESOLUTION, by = rosa, more: object = {}) {
    const { charterRevision: writtenAgainst } = await town.reads(zara, '/community');
    const proposal = await makes(by, 'POST /proposals', { title, prose: title, measure, writtenAgainst, ...more });
    await does(by, `POST /proposals/${proposal}/submission`);
    return proposal;
  }

  async function admitted(...text: Parameters<typeof submitted>) {
    const proposal = await submitted(...text);
    await does(zara, `POST /proposals/${proposal}/admission`, { textRevision: 1 });
    return proposal;
  }

  const calls = (proposals: readonly string[] = [], hours = 73) =>
    makes(zara, 'POST /sessions', { title: 'Assembly', place: 'The shed', beginsAt: town.in({ hours }), proposals });

  async function opens(session: string, present: readonly Townsperson[], hours = 73) {
    await town.passes({ hours });
    await does(zara, `POST /sessions/${session}/opening`);
    for (const one of present) await does(one, `PUT /sessions/${session}/presence`);
    return session;
  }

  async function moves(session: string, ...text: Parameters<typeof submitted>) {
    const proposal = await submitted(...text);
    await does(text[2] ?? rosa, `POST /sessions/${session}/motions`, { proposal });
    return proposal;
  }

  const shown = async (proposal: string) => (await zara.reads(`/proposals/${proposal}`, await town.passes({}))).body;

  async function triesVote(session: string, proposal: string, more: object = {}, by = zara) {
    const { textRevision } = await shown(proposal);
    const reply = await town.tries(by, `POST /proposals/${proposal}/room-vote`, { session, textRevision, ...more });
    await town.passes({});
    return reply.status < 300 ? 'opened' : reply.body['name'];
  }

  /** The members vote in their order. An empty choice is no ballot. */
  async function cast(proposal: string, choices: readonly string[]) {
    for (const [n, choice] of choices.entries())
      if (choice) await does(members[n]!, `PUT /proposals/${proposal}/ballot`, { choice });
  }

  const people = { zara, oren, iva, rosa, joao, bea, caio, dina, members };
  return { town, ...people, submitted, admitted, calls, opens, moves, shown, triesVote, cast };
}
