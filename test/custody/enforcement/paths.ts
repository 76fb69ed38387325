// Every path by which material moves. Each prepares before the vote, and returns the step that moves 80 kg after it.
// A find and a count's surplus are checked as an intake is.
import type { Somebody } from '../../support/person.ts';
import { kg, type TownWithYard } from '../../support/town-builders.ts';

/** Each path has a material and a receiver of its own, so that none uses up another's limit. */
export interface Scene {
  readonly town: TownWithYard;
  readonly material: string;
  /** The receiver's id: an outside party's, or a member's. */
  readonly to: string;
  /** Sends a command as the receiver. */
  readonly receiverDoes: (request: string, body?: object) => Promise<unknown>;
  /** Removes an outside party's representative, so that a keeper records both sides. */
  readonly loseAccount: () => Promise<unknown>;
  readonly receiver: Somebody;
}

/** `waits` for somebody else to confirm it, or is `marked` as a breach. A step that is refused throws. */
export type Result = 'allowed' | 'waits' | 'marked';

type Path = (scene: Scene) => Promise<() => Promise<Result>>;

const passes = 'ownership-and-custody';

async function hasArrived({ town, to }: Scene, lot: string): Promise<Result> {
  const { custodian } = await town.reads(town.kim, `/lots/${lot}`);
  return custodian === to ? 'allowed' : 'waits';
}

const offer = ({ town, to }: Scene, lot: string, terms = {}) =>
  town.makes(town.kim, `POST /lots/${lot}/offers`, { to, passes, ...terms });

async function accept(scene: Scene, lot: string, transfer: string): Promise<Result> {
  await scene.receiverDoes(`POST /lots/${lot}/offers/${transfer}/acceptance`);
  return hasArrived(scene, lot);
}

/** A member accepts a sale. For an outside party without an account, the keeper's entry is enough. */
async function sell(scene: Scene, lots: readonly string[], quantity?: object): Promise<string> {
  const { town, to, receiver } = scene;
  const sale = await town.makes(town.kim, 'POST /sales', { to, lines: lots.map((lot) => ({ lot, quantity })) });
  if (receiver.id === to) await scene.receiverDoes(`POST /sales/${sale}/acceptance`);
  return sale;
}

async function correctTo80({ town }: Scene, lot: string, entry?: number): Promise<Result> {
  const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { entry, quantity: kg(80) });
  const { state } = await town.reads(town.lee, `/corrections/${correction}`);
  if (state === 'waiting') await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
  return (await town.reads(town.kim, `/lots/${lot}`))['amount'] === '80' ? 'allowed' : 'waits';
}

export const PATHS = {
  async intake({ town, material, to }) {
    return () => town.lot(material, 80, { owner: to, custodian: to }).then(() => 'allowed');
  },

  async request({ town, material, to, receiverDoes }) {
    const lot = await town.lot(material, 80);
    return () => receiverDoes('POST /requests', { party: to, lot, purpose: 'To melt' }).then(() => 'allowed');
  },

  async offer(scene) {
    const lot = await scene.town.lot(scene.material, 80);
    return () => offer(scene, lot).then(() => 'allowed');
  },

  async acceptance(scene) {
    const lot = await scene.town.lot(scene.material, 80);
    const transfer = await offer(scene, lot);
    return () => accept(scene, lot, transfer);
  },

  async 'sale of two lines'(scene) {
    const lots = [await scene.town.lot(scene.material, 40), await scene.town.lot(scene.material, 40)];
    return async () => {
      await scene.loseAccount();
      await sell(scene, lots);
      return hasArrived(scene, lots[1]!);
    };
  },

  async 'recorded handover'(scene) {
    const { town, material, to } = scene;
    const lot = await town.lot(material, 80);
    return async () => {
      await scene.loseAccount();
      await town.does(town.kim, `POST /lots/${lot}/handovers`, { to, passes });
      return hasArrived(scene, lot);
    };
  },

  async loan(scene) {
    const { town, material } = scene;
    const lot = await town.lot(material, 80);
    const loan = { until: town.in({ days: 60 }).slice(0, 10) };
    return async () => accept(scene, lot, await offer(scene, lot, { passes: 'custody', loan }));
  },

  async 'container of two lots'(scene) {
    const { town, material, to } = scene;
    const lots = [await town.lot(material, 40), await town.lot(material, 40)];
    const container = await town.makes(town.kim, 'POST /containers', { name: 'Pallet', place: town.place, lots });
    return async () => {
      const offered = await town.makes(town.kim, `POST /containers/${container}/offers`, { to, passes });
      await scene.receiverDoes(`POST /containers/${container}/offers/${offered}/acceptance`);
      return hasArrived(scene, lots[1]!);
    };
  },

  async product(scene) {
    const { town, material } = scene;
    const { kim, loom } = town;
    const inputs = [{ lot: await town.lot(material, 80, { custodian: loom }) }];
    const product = await town.material('Wire');
    await town.does(kim, 'POST /runs', { facility: loom, inputs, outputs: [{ material: product, quantity: kg(80) }] });
    const { rows } = await town.reads<{ rows: [{ key: string }] }>(kim, `/lots?material=${product}`);
    return async () => accept(scene, rows[0].key, await offer(scene, rows[0].key));
  },

  async 'upward correction of a handover'(scene) {
    const { town, material } = scene;
    const heap = await town.lot(material, 80);
    return async () => {
      const transfer = await offer(scene, heap, { quantity: kg(40) });
      const { lot } = await town.reads<{ lot: string }>(town.kim, `/transfers/${transfer}`);
      await accept(scene, lot, transfer);
      const { rows } = await town.reads<{ rows: [{ entry: number }] }>(town.kim, `/lots/${lot}/entries`);
      return correctTo80(scene, lot, rows[0].entry);
    };
  },

  async 'upward correction of an intake'(scene) {
    const lot = await scene.town.lot(scene.material, 10, { owner: scene.to, custodian: scene.to });
    return () => correctTo80(scene, lot);
  },

  async breach(scene) {
    const { town, material, to } = scene;
    const lot = await town.lot(material, 80);
    return async () => {
      await scene.loseAccount();
      const truck = { to, lines: [{ lot, quantity: kg(80) }], occurredAt: town.ago(0) };
      const report = await town.makes(town.kim, 'POST /breaches', { ...truck, explanation: 'It was a mistake.' });
      const { body } = await town.does(town.zara, `POST /breaches/${report}/confirmation`);
      return (body['events'] as { type: string }[]).some(({ type }) => type === 'BreachRecorded')
        ? 'marked'
        : 'allowed';
    };
  },
} satisfies Record<string, Path>;
