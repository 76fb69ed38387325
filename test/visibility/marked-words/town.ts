// A town whose charter says nothing about what is public, and in which every text is marked.
import { listApiRoutes } from '#engine/http/openapi/api-routes.ts';
import type { Somebody } from '../../support/person.ts';
import { dataOf, done } from '../../support/requests.ts';
import { SimulatedService } from '../../support/simulated-service.ts';
import { addCast, CAST_RULES, FULL_NAMES, LASTING_EMERGENCY } from '../../support/town-with-cast.ts';
import { TestTown, townsperson, type Invitation } from '../../support/town.ts';
import { Marks } from './marks.ts';

/** Switches on the procedures that have texts of their own. */
const RULES = {
  ...CAST_RULES,
  admission: 1,
  emergency: LASTING_EMERGENCY,
  canvass: { days: 1 },
  contest: { ordinary: { days: 1 } },
  veto: {
    guardians: 1,
    grounds: ['unlawful'],
    window: { days: 1 },
    override: { quorum: { n: 1, d: 3 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  },
};

async function found(simulated: SimulatedService, marks: Marks): Promise<TestTown> {
  const { url, token = '' } = await simulated.founder();
  const charter = { timeZone: 'Europe/Lisbon', language: 'en', founders: 3, rules: RULES };
  const founding = await done(url, 'POST', '/community', { token, body: marks.fill('POST /community', charter) });
  const joins = async ({ invitation, code }: Invitation) => {
    const path = `/invitations/${invitation}/acceptance`;
    const { body } = await done(url, 'POST', path, { body: marks.fill(`POST ${path}`, { code }) });
    return townsperson(url, String(body['person']), String(body['token']));
  };
  const { community, firstFounder } = dataOf(founding);
  const [second, third] = founding.body['invitations'] as [Invitation, Invitation];
  const founders = [townsperson(url, String(firstFounder), token), await joins(second), await joins(third)] as const;
  for (const founder of founders) await done(url, 'POST', '/charter/acceptance', { token: founder.token });
  return new TestTown({ url, simulated }, String(community), founders);
}

export type MarkedTown = Awaited<ReturnType<typeof openMarkedTown>>;

export async function openMarkedTown() {
  const simulated = await SimulatedService.open({ argv: ['--private-neighbours', '127.0.0.1'] });
  const marks = new Marks(listApiRoutes(simulated.service.service.edge.app));
  const town = await addCast(await found(simulated, marks));
  for (const name of [FULL_NAMES.mira, FULL_NAMES.kaito, FULL_NAMES.goro, FULL_NAMES.arno, FULL_NAMES.merle])
    marks.add('the name of somebody who acts', name);

  /** Like `does`, with a word in each text field. */
  const writes = (who: Somebody, request: string, body: object = {}) =>
    town.does(who, request, marks.fill(request, body));

  /** Lets days pass until the proposal is in the state. */
  async function reaches(proposal: string, state: string): Promise<void> {
    for (let day = 0; (await town.reads(town.zara, `/proposals/${proposal}`))['state'] !== state; day++) {
      if (day === 10) throw new Error(`the proposal is never ${state}`);
      await town.passes({ days: 1 });
    }
  }

  return Object.assign(town, {
    marks,
    writes,
    reaches,

    /** Like `makes`, with a word in each text field. */
    creates: async (...request: Parameters<typeof writes>) => String((await writes(...request)).body['id']),

    /** Uploads a file with a word in it, and returns its hash. */
    files: async (who: Somebody) =>
      String((await town.uploads(who, '/evidence', 'text/plain', marks.add('a file'))).body['hash']),

    /** Puts admitted proposals to the vote together, and waits until they are enacted. */
    async adopts(...proposals: readonly string[]): Promise<void> {
      for (const proposal of proposals) await town.does(town.zara, `POST /proposals/${proposal}/freeze`);
      await town.passes({});
      for (const proposal of proposals) await town.votes(proposal);
      for (const proposal of proposals) await reaches(proposal, 'enacted');
    },
  });
}
