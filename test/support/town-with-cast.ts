// Builds a `TestTown` with one person of every role, and a representative of every kind of party.
import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { SimulatedClock, type Duration } from '#kernel';
import type { Kind, Reader } from '../tours/sight.ts';
import type { Somebody, Townsperson } from './person.ts';
import { charterNow, type Reply } from './requests.ts';
import { SimulatedService } from './simulated-service.ts';
import { foundTown, kg } from './town-builders.ts';
import type { TestTown } from './town.ts';

const EMERGENCY = {
  conveners: ['steward'],
  notice: {},
  voting: { minutes: 1 },
  decision: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  presence: { n: 1, d: 3 },
  effect: { days: 1 },
  every: {},
};

/** A charter that delays enactment needs this: an emergency decision must last long enough to be ratified. */
export const LASTING_EMERGENCY = { ...EMERGENCY, effect: { days: 3 } };

/** A vote opens at once, and lasts a day. */
export const CAST_RULES = {
  reading: { seconds: 0 },
  voting: { days: 1 },
  token: { days: 365 },
  emergency: EMERGENCY,
  disputes: { arbiters: 1, ruling: { days: 3 } },
};

/** Nothing else in a town contains these words, so a test can search for them. */
export const FULL_NAMES = {
  zara: 'Zaretta Quillfeather',
  oren: 'Orenthal Brackwater',
  iva: 'Ivalinde Thornapple',
  mira: 'Mirabel Ashgrove',
  goro: 'Gorodan Flint',
  kaito: 'Kaitolin Marsh',
  chio: 'Chiomara Reed',
  arno: 'Arnoldus Peat',
  anke: 'Ankelien Sorrel',
  apollo: 'Apollonius Heath',
  formerly: 'Formosa Bracken',
  wilma: 'Wilmarine Sedge',
  carla: 'Carlotta Burdock',
  merle: 'Merlewyn Tansy',
  aurel: 'Aurelian Yarrow',
} as const;

export const FOUNDER_NAMES = [FULL_NAMES.zara, FULL_NAMES.oren, FULL_NAMES.iva];

export type TownWithCast = Awaited<ReturnType<typeof addCast>>;

export async function openTownWithCast(): Promise<TownWithCast> {
  return addCast(await foundTown(await SimulatedService.open(), CAST_RULES, FOUNDER_NAMES));
}

/** Fills a town that has only its founders. */
export async function addCast(town: TestTown) {
  const cast = await inviteCast(town);
  return Object.assign(town, { ...cast, ...requestsIn(town), ...votesIn(town, cast), ...lotsIn(town, cast) });
}

type Cast = Awaited<ReturnType<typeof inviteCast>>;

async function inviteCast(town: TestTown) {
  const { zara, oren, iva, community, does } = town;
  const mira = await town.member(FULL_NAMES.mira);
  const kaito = await town.member(FULL_NAMES.kaito, ['keeper']);
  const goro = await town.member(FULL_NAMES.goro);
  const chio = await town.member(FULL_NAMES.chio);
  const arno = await town.member(FULL_NAMES.arno);
  const anke = await town.member(FULL_NAMES.anke);
  const offices = { guardian: [goro.id], chronicler: [chio.id], arbiter: [arno.id], auditor: [anke.id] };
  await town.elects(offices);
  const apollo = await town.applicant(FULL_NAMES.apollo);
  const works = await town.party('facility', 'works');
  const carts = await town.party('carrier', 'carts');
  const meridian = await town.party('external', 'meridian');
  const aurelia = await town.party('external', 'aurelia');
  const wilma = await town.representative(works, FULL_NAMES.wilma);
  const carla = await town.representative(carts, FULL_NAMES.carla);
  const merle = await town.representative(meridian, FULL_NAMES.merle);
  const aurel = await town.representative(aurelia, FULL_NAMES.aurel);
  const formerly = await town.representative(meridian, FULL_NAMES.formerly);
  await does(zara, `DELETE /parties/${meridian}/representatives/${formerly.id}`);
  await does(await town.operator(), 'POST /tokens', { person: mira.id });

  const reader = ({ id, token }: Somebody, kinds: readonly Kind[], ...parties: readonly string[]) => ({
    id,
    token,
    kinds,
    parties,
  });
  /** The cast by first name, with what each one is. */
  const people: Record<string, Reader & Somebody> = {
    zara: reader(zara, ['member', 'steward']),
    oren: reader(oren, ['member', 'steward']),
    iva: reader(iva, ['member', 'steward']),
    mira: reader(mira, ['member']),
    kaito: reader(kaito, ['member', 'keeper'], community),
    goro: reader(goro, ['member', 'guardian']),
    chio: reader(chio, ['member', 'chronicler']),
    arno: reader(arno, ['member', 'arbiter']),
    anke: reader(anke, ['member', 'auditor']),
    apollo: reader(apollo, ['linked']),
    formerly: reader(formerly, ['linked']),
    wilma: reader(wilma, ['linked'], works),
    carla: reader(carla, ['linked'], carts),
    merle: reader(merle, ['linked'], meridian),
    aurel: reader(aurel, ['linked'], aurelia),
  };

  return {
    mira,
    kaito,
    goro,
    chio,
    arno,
    anke,
    apollo,
    formerly,
    wilma,
    carla,
    merle,
    aurel,
    works,
    carts,
    meridian,
    aurelia,
    /** Enough members for any quorum. */
    voters: [zara, oren, iva, goro, kaito, mira],
    people,
    who(name: string): Reader & Somebody {
      const found = people[name];
      if (!found) throw new Error(`nobody is called ${name}`);
      return found;
    },
  };
}

function requestsIn(town: TestTown) {
  return {
    /** Sends each body, and expects the refusal that its key names. */
    async refusesEach(who: Somebody, request: string, bodies: Readonly<Record<string, object>>): Promise<void> {
      for (const [name, body] of Object.entries(bodies)) await town.refuses(name, who, request, body);
    },

    /** Like `reads`, for answers that only have to succeed. */
    async readsAll(who: Somebody, ...paths: readonly string[]): Promise<void> {
      await town.service.passTime(town.in({}));
      const { position } = town.service.service.stores.log.head();
      for (const path of paths) await town.does(who, `GET ${path}${path.includes('?') ? '&' : '?'}waitFor=${position}`);
    },

    /** Posts a file, which may be refused. */
    async uploads(who: Somebody, path: string, type: string, content: string | Buffer): Promise<Reply> {
      const response = await fetch(town.url + path, {
        method: 'POST',
        body: Buffer.from(content),
        headers: { authorization: `Bearer ${who.token}`, 'idempotency-key': randomUUID(), 'content-type': type },
      });
      return { status: response.status, headers: response.headers, body: (await response.json()) as Reply['body'] };
    },

    /** An outage: time passes, and the service does nothing until the end of it. */
    async sleeps(time: Duration): Promise<void> {
      const { clock } = town.service.service.stores;
      if (!(clock instanceof SimulatedClock)) throw new Error('the town needs a simulated clock');
      clock.advanceTo(town.in(time));
      await town.passes(time);
    },
  };
}

/** Mira proposes, and Zara admits and freezes. These return the proposal's id. */
function votesIn(town: TestTown, { mira, voters }: Cast) {
  const { zara, does, makes } = town;

  const drafted = async (title: string, measure: object = { kind: 'resolution' }, by: Somebody = mira) =>
    makes(by, 'POST /proposals', { title, prose: 'As told.', measure, writtenAgainst: await charterNow(town.url) });

  async function admitted(title: string, measure?: object, by: Somebody = mira): Promise<string> {
    const proposal = await drafted(title, measure, by);
    await does(by, `POST /proposals/${proposal}/submission`);
    await does(zara, `POST /proposals/${proposal}/admission`);
    return proposal;
  }

  /** Voting is open afterwards, unless `times` says otherwise. */
  async function frozen(title: string, measure?: object, times: object = {}): Promise<string> {
    const proposal = await admitted(title, measure);
    await does(zara, `POST /proposals/${proposal}/freeze`, times);
    await town.service.passTime(town.in({}));
    return proposal;
  }

  async function votes(proposal: string, choice = 'yes', who: readonly Townsperson[] = voters): Promise<void> {
    for (const voter of who) await does(voter, `PUT /proposals/${proposal}/ballot`, { choice });
  }

  return {
    drafted,
    admitted,
    frozen,
    votes,

    /** Everybody votes for the measures, and two days pass. */
    async approves(...measures: readonly object[]): Promise<string[]> {
      const proposals: string[] = [];
      for (const measure of measures) {
        const proposal = await frozen('in short', measure);
        await votes(proposal);
        proposals.push(proposal);
      }
      await town.passes({ days: 2 });
      return proposals;
    },

    async expectState(proposal: string, state: string): Promise<void> {
      expect(await town.reads(town.anybody, `/proposals/${proposal}`)).toMatchObject({ state });
    },
  };
}

function lotsIn({ makes }: TestTown, { kaito }: Cast) {
  return {
    /** Registers 100 kg. */
    lot: (material: string, owner: string, custodian = owner, by: Somebody = kaito) =>
      makes(by, 'POST /lots', {
        material,
        quantity: kg(100),
        method: 'weighed',
        owner,
        custodian,
        location: 'yard',
        provenance: 'collected',
        model: 'segregated',
      }),

    /** Offers custody of a lot. Returns the transfer's id. */
    offer: (by: Somebody, lot: string, to: string, more: object = {}) =>
      makes(by, `POST /lots/${lot}/offers`, { to, passes: 'custody', ...more }),
  };
}
