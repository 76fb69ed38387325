// A town with more on its wall than fits: long titles, many votes and protocols, sabotage and an emergency decision.
import { charterNow } from '../../support/requests.ts';
import { kg, openTownWithYard } from '../../support/town-builders.ts';
import { LASTING_EMERGENCY } from '../../support/town-with-cast.ts';

export const MANY = 12;
const LONG = 'Wiederverwendungsvorrang für Sekundärrohstoffe aus dem Hafengebiet und den angrenzenden Vierteln. '
  .repeat(2)
  .trim();

export type BusyTown = Awaited<ReturnType<typeof openBusyTown>>;

export async function openBusyTown() {
  const emergency = { ...LASTING_EMERGENCY, effect: { days: 14 } };
  const town = await openTownWithYard({ rules: { reading: { seconds: 0 }, voting: { days: 1 }, emergency } });
  const { zara, oren, kim, rana, meridian, founders, does, makes, tries } = town;

  async function admitted(title: string, measure: object): Promise<string> {
    const text = { title, prose: 'As told.', measure, writtenAgainst: await charterNow(town.url) };
    const proposal = await makes(oren, 'POST /proposals', text);
    await does(oren, `POST /proposals/${proposal}/submission`);
    await does(zara, `POST /proposals/${proposal}/admission`);
    return proposal;
  }
  async function opens(title: string, measure: object = { kind: 'resolution' }): Promise<string> {
    const proposal = await admitted(title, measure);
    await does(zara, `POST /proposals/${proposal}/freeze`);
    await town.passes({ seconds: 1 });
    return proposal;
  }
  async function approves(proposal: string): Promise<void> {
    for (const voter of founders) await does(voter, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
  }
  const titled = (name: string, n: number): string => (n % 3 === 1 ? LONG : `${name} ${n}`);

  const glass = await town.material('Glass');
  const heap = await town.lot(glass, 40_000);
  await town.lot(await town.material(LONG.slice(0, 60)), 2_000);
  const sale = { to: await town.party('external', 'Glassworks'), passes: 'ownership-and-custody' };
  await does(kim, `POST /lots/${heap}/handovers`, { ...sale, quantity: kg(10_500) });

  const keep = { kind: 'untouchable', id: 'keep', materials: [glass], parties: 'all-external' };
  await approves(await opens('Glass stays', { kind: 'adopt-protocol', protocol: 'glass', clauses: [keep] }));
  for (let n = 2; n < MANY; n += 1)
    await approves(await opens(titled('Protocol', n), { kind: 'adopt-protocol', protocol: `p-${n}`, clauses: [] }));
  await town.passes({ days: 2 });
  const asks = () => tries(rana, 'POST /requests', { party: meridian, lot: heap, purpose: 'To ship.' });
  await asks();
  await asks();

  const scope = { materials: 'all', parties: 'all-external' };
  const barrier = { kind: 'raise-barrier', scope, reasons: 'Lorries.', until: town.in({ days: 60 }) };
  const proposal = await admitted(LONG, barrier);
  const meeting = { kind: 'emergency', title: 'The blockade', place: 'Main hall', proposals: [proposal] };
  const session = await makes(zara, 'POST /sessions', meeting);
  await does(zara, `POST /sessions/${session}/opening`);
  for (const founder of founders) await does(founder, `PUT /sessions/${session}/presence`, {});
  await does(zara, `POST /sessions/${session}/votes`, { proposal });
  await town.passes({ seconds: 1 });
  await approves(proposal);
  await town.passes({ minutes: 2 });

  await approves(await opens('Mara becomes a steward', { kind: 'grant-role', person: town.mara.id, role: 'steward' }));
  await approves(await opens('Soup on Sundays'));
  for (let n = 2; n < MANY; n += 1) await opens(titled('Vote', n));
  await does(zara, 'POST /sabotage', { facility: town.loom, statement: 'The lock was cut.', evidence: [] });

  return Object.assign(town, {
    opens,
    /** Returns the key's id, and the path that it opens. */
    async screenLink(): Promise<{ readonly id: string; readonly path: string }> {
      const { id, secret } = (await does(zara, 'POST /access-keys', { kind: 'screen', name: 'Hall' })).body;
      return { id: id as string, path: `/?wall&key=${secret}` };
    },
  });
}
