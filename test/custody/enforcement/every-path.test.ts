// Tries every kind of clause on every path by which material moves. A new kind does not compile without its row.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { FOUNDING_RULES, type Clause, type ClauseKind } from '#community';
import type { Reply } from '../../support/requests.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { PATHS, type Result, type Scene } from './paths.ts';

type PathName = keyof typeof PATHS;

/** `refused` means by the row's clause. If the path cannot be taken for another reason, the outcome names that refusal. */
type Outcome = Result | 'refused' | `impossible: ${string}`;

interface Row<K extends ClauseKind> {
  /** Terms that forbid the receiver's 80 kg, though not 40 kg if they limit an amount. Where that passes all the same, expect `allowed`. */
  readonly terms: (scene: Scene) => Omit<Extract<Clause, { kind: K }>, 'kind' | 'id'>;
  readonly receiver: 'outsider' | 'member';
  /** What has to happen after the vote before the clause refuses. Two days pass afterwards. */
  readonly provoke?: (scene: Scene) => Promise<unknown>;
  readonly outcomes: Record<PathName, Outcome>;
}

/** A material that is banned in every town here, so that asking for it is a siphon attempt. */
const BAIT = 'bait';
const WEEK = { days: 7 };
const { decision } = FOUNDING_RULES;

const holdSome = ({ town, material, to }: Scene) => town.lot(material, 1, { owner: to, custodian: to });

const TABLE: { readonly [K in ClauseKind]: Row<K> } = {
  untouchable: {
    terms: ({ material, to }) => ({
      materials: [material],
      parties: 'all-external',
      exceptions: [],
      quotas: [{ party: to, quantity: kg(50), window: WEEK }],
    }),
    receiver: 'outsider',
    outcomes: {
      intake: 'refused',
      request: 'refused',
      offer: 'refused',
      acceptance: 'refused',
      'sale of two lines': 'refused',
      'recorded handover': 'refused',
      loan: 'refused',
      'container of two lots': 'impossible: LotMustTravelAlone',
      product: 'refused',
      'upward correction of a handover': 'refused',
      'upward correction of an intake': 'refused',
      breach: 'marked',
    },
  },
  'certified-keeper': {
    terms: ({ material }) => ({ materials: [material], roles: ['guardian'] }),
    receiver: 'outsider',
    outcomes: {
      intake: 'refused',
      request: 'allowed',
      offer: 'allowed',
      acceptance: 'refused',
      'sale of two lines': 'refused',
      'recorded handover': 'refused',
      loan: 'refused',
      'container of two lots': 'refused',
      product: 'refused',
      'upward correction of a handover': 'refused',
      'upward correction of an intake': 'refused',
      breach: 'marked',
    },
  },
  'two-person': {
    terms: ({ material }) => ({ materials: [material], second: 'steward' }),
    receiver: 'outsider',
    outcomes: {
      intake: 'allowed',
      request: 'allowed',
      offer: 'allowed',
      acceptance: 'refused',
      'sale of two lines': 'waits',
      'recorded handover': 'waits',
      loan: 'refused',
      'container of two lots': 'refused',
      product: 'refused',
      'upward correction of a handover': 'refused',
      'upward correction of an intake': 'allowed',
      breach: 'impossible: NoRuleRefuses',
    },
  },
  dwell: {
    terms: ({ material }) => ({ materials: [material], longest: { days: 1 } }),
    receiver: 'outsider',
    provoke: holdSome,
    outcomes: {
      intake: 'refused',
      request: 'refused',
      offer: 'refused',
      acceptance: 'refused',
      'sale of two lines': 'refused',
      'recorded handover': 'refused',
      loan: 'refused',
      'container of two lots': 'refused',
      product: 'allowed',
      'upward correction of a handover': 'refused',
      'upward correction of an intake': 'refused',
      breach: 'marked',
    },
  },
  allocation: {
    terms: ({ material, to }) => ({ materials: [material], shares: [{ to, share: { n: 5, d: 8 } }], days: 30 }),
    receiver: 'outsider',
    outcomes: {
      intake: 'allowed',
      request: 'allowed',
      offer: 'refused',
      acceptance: 'refused',
      'sale of two lines': 'refused',
      'recorded handover': 'refused',
      loan: 'allowed',
      'container of two lots': 'impossible: LotMustTravelAlone',
      product: 'allowed',
      'upward correction of a handover': 'refused',
      'upward correction of an intake': 'allowed',
      breach: 'marked',
    },
  },
  ration: {
    terms: ({ material }) => ({ materials: [material], quantity: kg(50), window: WEEK }),
    receiver: 'member',
    outcomes: {
      intake: 'allowed',
      request: 'impossible: MayNotRequest',
      offer: 'refused',
      acceptance: 'refused',
      'sale of two lines': 'refused',
      'recorded handover': 'impossible: AnswersForItself',
      loan: 'allowed',
      'container of two lots': 'impossible: LotMustTravelAlone',
      product: 'allowed',
      'upward correction of a handover': 'refused',
      'upward correction of an intake': 'allowed',
      breach: 'impossible: NotReportable',
    },
  },
  'barrier-response': {
    terms: ({ material }) => ({ materials: [material, BAIT], closes: { attempts: 1, within: WEEK, lasting: WEEK } }),
    receiver: 'outsider',
    async provoke({ town, to, receiverDoes }) {
      const request = { party: to, lot: await town.lot(BAIT, 1), purpose: 'To melt' };
      await expect(receiverDoes('POST /requests', request)).rejects.toThrow('DeniedByProtocol');
    },
    outcomes: {
      intake: 'refused',
      request: 'refused',
      offer: 'refused',
      acceptance: 'refused',
      'sale of two lines': 'refused',
      'recorded handover': 'refused',
      loan: 'refused',
      'container of two lots': 'refused',
      product: 'refused',
      'upward correction of a handover': 'refused',
      'upward correction of an intake': 'refused',
      breach: 'marked',
    },
  },
  reporting: {
    terms: ({ material }) => ({ materials: [material], report: 'The stock', every: { days: 1 }, closes: true }),
    receiver: 'outsider',
    provoke: holdSome,
    outcomes: {
      intake: 'refused',
      request: 'refused',
      offer: 'refused',
      acceptance: 'refused',
      'sale of two lines': 'refused',
      'recorded handover': 'refused',
      loan: 'refused',
      'container of two lots': 'refused',
      product: 'allowed',
      'upward correction of a handover': 'refused',
      'upward correction of an intake': 'refused',
      breach: 'marked',
    },
  },
};

/** The commonest clause. Without a quota, it refuses a container by itself. */
const PLAIN_BAN: Row<'untouchable'> = {
  ...TABLE.untouchable,
  terms: ({ material }) => ({ materials: [material], parties: 'all-external', exceptions: [] }),
  outcomes: { ...TABLE.untouchable.outcomes, 'container of two lots': 'refused' },
};

const ROWS: [string, Row<ClauseKind>][] = [...Object.entries(TABLE), ['untouchable', PLAIN_BAN]];

async function setScene(town: TownWithYard, kind: Row<ClauseKind>['receiver'], name: string): Promise<Scene> {
  const party = kind === 'outsider' ? await town.party('external', `Dealer in ${name}`) : undefined;
  const receiver = party ? await town.representative(party, name) : await town.member(name);
  const headers: Record<string, string> = party ? { 'biolithic-on-behalf-of': party } : {};
  return {
    town,
    material: await town.material(name),
    to: party ?? receiver.id,
    receiver,
    receiverDoes: (request, body = {}) => town.does(receiver, request, body, { headers }),
    loseAccount: async () => party && town.does(town.zara, `DELETE /parties/${party}/representatives/${receiver.id}`),
  };
}

/** Reads the refusal out of the error that `town.does` throws. */
function toOutcome({ message }: Error, clause: string): Outcome {
  const { name, details }: Reply['body'] = JSON.parse(message.slice(message.indexOf('{')));
  const { clauses = [] } = details as { clauses?: { clause: string }[] };
  return clauses.some((one) => one.clause === clause) ? 'refused' : `impossible: ${String(name)}`;
}

const PATH_NAMES = Object.keys(PATHS) as PathName[];
const idOf = (path: PathName): string => path.replaceAll(' ', '-');

describe.each(ROWS)('a clause of the kind %s', (kind, { terms, receiver, provoke, outcomes }) => {
  let town: TownWithYard;
  const steps = new Map<PathName, () => Promise<Result>>();

  beforeAll(async () => {
    // The three founders must make the quorum, also where every path has a member of its own.
    town = await openTownWithYard({
      rules: { decision: { ...decision, ordinary: { ...decision.ordinary, quorum: { n: 1, d: 10 } } } },
    });
    await town.addsMaterial(BAIT);
    await town.does(town.kim, `PUT /facilities/${town.loom}`, { type: 'bioloom', state: 'in-use' });
    const scenes: Scene[] = [];
    const clauses: object[] = [{ kind: 'untouchable', id: BAIT, materials: [BAIT], parties: 'all-external' }];
    for (const path of PATH_NAMES) {
      const scene = await setScene(town, receiver, path);
      steps.set(path, await PATHS[path](scene));
      clauses.push({ kind, id: idOf(path), ...terms(scene) });
      scenes.push(scene);
    }
    await town.enacts('on-every-path', clauses);
    for (const scene of scenes) await provoke?.(scene);
    await town.passes({ days: 2 });
  });
  afterAll(() => town.close());

  test.each(PATH_NAMES.map((path) => [path, outcomes[path]] as const))('%s: %s', async (path, outcome) => {
    const step = steps.get(path)!;
    expect(await step().catch((error: Error) => toOutcome(error, idOf(path)))).toBe(outcome);
  });
});
