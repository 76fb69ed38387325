// Every piece of advice in a refusal works: each is followed in a fresh town, and the same act is then accepted.
import { expect, test } from '@jest/globals';
import { CHARTER_STREAM, type CharterEvent, type Clause } from '#community';
import {
  attemptCountingProcess,
  enactmentReviewProcess,
  overdueNotingProcess,
  reportDeadlineProcess,
  stayDeadlineProcess,
  takingSettlementProcess,
  yieldEntryProcess,
} from '#custody';
import type { Remedy } from '#custody/enforcement/remedies.ts';
import { FileReport } from '#custody/limits/report.commands.ts';
import { AcceptOffer, ConfirmTransfer, OfferCustody, WithdrawOffer } from '#custody/lots/lot.commands.ts';
import type { Passes } from '#custody/lot-state/lot.events.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import { RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { after, instantOf, quantity, type Duration, type Unit } from '#kernel';
import { COMMUNITY, InMemoryTown, idOf, refusal, silkStays } from '../in-memory-town.ts';

const kg = (amount: number) => quantity(String(amount), 'KGM');

/** Who acts for each party. The dealer has no account, so a keeper does. */
const AGENTS = {
  'the community': 'kaito',
  works: 'kaito',
  dealer: 'kaito',
  mo: 'mo',
  ari: 'ari',
  meridian: 'meridian-agent',
  museum: 'museum-agent',
};
type Name = keyof typeof AGENTS;

/** A movement that somebody is trying to make. Following advice changes it, or the town around it. */
interface Attempt {
  act: 'intake' | 'request' | 'handover' | 'sale';
  to: Name;
  from?: Name;
  by?: string;
  amount?: number;
  unit?: Unit;
  passes?: Passes;
  purpose?: string;
  confirmedBy?: string;
}

class Trial {
  town!: InMemoryTown;
  lot!: string;
  /** The lot that the recipient already has. */
  earlier!: string;

  constructor(readonly attempt: Attempt) {}

  /** Ari is an arbiter and a keeper. Mo has no role. */
  async open(clause: Clause | undefined): Promise<void> {
    const town = (this.town = await InMemoryTown.found());
    await town.member('mo');
    await town.member('ari', 'arbiter', 'keeper');
    await town.party('works', 'facility');
    for (const name of ['meridian', 'museum', 'dealer']) await town.party(name, 'external');
    await town.remove('dealer-agent', 'dealer');
    const holder = idOf(this.attempt.from ?? 'the community');
    this.lot = await town.lot({ quantity: kg(100), owner: holder, custodian: holder });
    if (clause) await town.enact('rule', clause);
    await this.passes({});
  }

  async passes(time: Duration): Promise<void> {
    this.town.clock.advanceTo(after(instantOf(this.town.clock.now()), time));
    await this.town.settle(
      enactmentReviewProcess,
      yieldEntryProcess,
      takingSettlementProcess,
      stayDeadlineProcess,
      overdueNotingProcess,
      reportDeadlineProcess,
      attemptCountingProcess,
    );
  }

  async tries(change: Partial<Attempt> = {}, lot = this.lot): Promise<string> {
    const { town } = this;
    const attempt = { ...this.attempt, ...change };
    const { act, from = 'the community', amount = 20, passes = 'ownership-and-custody', purpose } = attempt;
    const to = idOf(attempt.to);
    const receiver = attempt.by ?? AGENTS[attempt.to];
    const wanted = { material: 'biosilk', quantity: kg(amount) };
    if (act === 'intake') return town.lot({ ...wanted, owner: to, custodian: to }, attempt.by);
    if (act === 'request') return town.makes(receiver, RequestMaterial, { party: to, ...wanted, purpose: 'Trade' });
    const terms = {
      lot,
      to,
      passes,
      quantity: quantity(String(amount), attempt.unit ?? 'KGM'),
      ...(purpose && { purpose }),
    };
    const isSale = act === 'sale' && attempt.to === 'dealer';
    const transfer = await town.makes(AGENTS[from], isSale ? RecordHandover : OfferCustody, terms);
    const offer = { lot: (town.events('CustodyOffered').at(-1)!.data as { lot: string }).lot, transfer };
    if (attempt.confirmedBy) await town.does(attempt.confirmedBy, ConfirmTransfer, offer);
    if (isSale) return offer.lot;
    await town.does(receiver, AcceptOffer, offer).catch(async (error: unknown) => {
      await town.does(AGENTS[from], WithdrawOffer, offer);
      throw error;
    });
    return offer.lot;
  }

  /** Gives the recipient some of the material beforehand. */
  async gives(amount: number): Promise<void> {
    this.earlier = await this.tries({ act: this.attempt.to === 'dealer' ? 'sale' : 'handover', amount });
    await this.passes({});
  }

  async raisesBarrier(): Promise<void> {
    await this.town.tell<CharterEvent>(CHARTER_STREAM, {
      type: 'BarrierRaised',
      data: {
        proposal: idOf('the barrier'),
        title: 'The blockade',
        scope: { materials: ['biosilk'], parties: 'all-external', exceptions: [] },
        transit: 'return',
        reasons: 'Raids.',
        until: after(instantOf(this.town.clock.now()), { days: 1 }),
        charterRevision: 3,
      },
    });
  }
}

/** What a person would do on reading each piece of advice. */
const FOLLOW: Record<Remedy, (trial: Trial) => Partial<Attempt> | Promise<unknown>> = {
  'offer-inside': () => ({ to: 'mo' }),
  'other-recipient': () => ({ to: 'museum' }),
  'other-holder': () => ({ to: 'the community' }),
  'custody-only': () => ({ passes: 'custody' }),
  'name-purpose': () => ({ purpose: 'repairs' }),
  'smaller-amount': () => ({ amount: 1 }),
  'actor-with-role': () => ({ by: 'ari' }),
  'recipient-with-role': () => ({ to: 'ari' }),
  'second-person': () => ({ confirmedBy: 'ari' }),
  'wait-for-quota': (trial) => trial.passes({ days: 30 }),
  'wait-for-ration': (trial) => trial.passes({ days: 30 }),
  async 'other-measure'(trial) {
    trial.attempt.unit = 'LTR';
    trial.lot = await trial.town.lot({ quantity: quantity('100', 'LTR'), method: 'estimated' });
  },
  'wait-for-lockout': (trial) => trial.passes({ days: 7 }),
  'wait-for-barrier': (trial) => trial.passes({ days: 1 }),
  async 'wait-for-yield'(trial) {
    await trial.town.lot({ quantity: kg(1000) });
    await trial.passes({});
  },
  async 'pass-on-overdue'(trial) {
    const { town, attempt, earlier: lot } = trial;
    const back = { lot, to: COMMUNITY, passes: 'custody' } as const;
    if (attempt.to === 'dealer') await town.does('kaito', RecordHandover, back);
    else
      await town.does('kaito', AcceptOffer, {
        lot,
        transfer: await town.makes(AGENTS[attempt.to], OfferCustody, back),
      });
    await trial.passes({});
  },
  'file-report': ({ town, attempt: { to } }) =>
    town.does(AGENTS[to], FileReport, { party: idOf(to), protocol: 'rule', clause: 'it', statement: 'All here.' }),
};

interface Situation {
  readonly clause?: (to: string) => Clause;
  readonly before?: (trial: Trial) => Promise<unknown>;
  /** Movements that are refused, each with the advice that it gets. */
  readonly refuses: readonly (readonly [Attempt, ...Remedy[]])[];
}

const on = { id: 'it', materials: ['biosilk'] };
const intake = { act: 'intake', to: 'meridian', by: 'kaito' } as const;
const request = { act: 'request', to: 'meridian' } as const;
const handover = { act: 'handover', to: 'meridian' } as const;
const sale = { act: 'sale', to: 'dealer' } as const;
const each = (attempts: readonly Attempt[], ...remedies: Remedy[]) =>
  attempts.map((one) => [one, ...remedies] as const);
const quota = (amount: number) => (party: string) =>
  silkStays({ quotas: [{ party, quantity: kg(amount), window: { days: 30 } }] });
const ration = (amount: string, unit: Unit) => (): Clause => ({
  ...on,
  kind: 'ration',
  quantity: quantity(amount, unit),
  window: { days: 30 },
});
const sharedAmong = (...recipients: string[]): Clause => ({
  ...on,
  kind: 'allocation',
  days: 30,
  shares: recipients.map((to) => ({ to, share: { n: 1, d: 4 } })),
});
async function keepsSomeForAWeek(trial: Trial): Promise<void> {
  await trial.gives(5);
  await trial.passes({ days: 7 });
}
const needsRole = (...more: Remedy[]): Situation['refuses'] => [
  ...each(
    [
      { act: 'intake', to: 'the community' },
      { ...handover, to: 'works' },
    ],
    'actor-with-role',
    ...more,
  ),
  [{ ...handover, to: 'mo' }, 'recipient-with-role', ...more],
];

const SITUATIONS: Record<string, Situation> = {
  'a ban on all outsiders': {
    clause: () => silkStays(),
    refuses: [[intake, 'other-holder'], [request], ...each([handover, sale], 'offer-inside')],
  },
  'a ban on one party': {
    clause: (to) => silkStays({ parties: [to] }),
    refuses: each([handover, sale, { ...handover, to: 'works' }], 'other-recipient'),
  },
  'a ban that exempts carriers': {
    clause: (to) => silkStays({ carriers: [to] }),
    refuses: each([handover, sale], 'custody-only', 'offer-inside'),
  },
  'a ban on the giver': {
    clause: (to) => silkStays({ carriers: [to] }),
    refuses: [[{ ...handover, from: 'museum' }, 'offer-inside']],
  },
  'a quota that is too small': {
    clause: quota(10),
    refuses: [
      [intake, 'other-holder'],
      [request, 'smaller-amount'],
      ...each([handover, sale], 'smaller-amount', 'offer-inside'),
    ],
  },
  'a quota that is used up': {
    clause: quota(30),
    before: (trial) => trial.gives(30),
    refuses: [[request, 'wait-for-quota'], ...each([handover, sale], 'wait-for-quota', 'offer-inside')],
  },
  'a ration that is too small': {
    clause: ration('10', 'KGM'),
    refuses: [[{ ...handover, to: 'mo' }, 'smaller-amount', 'custody-only']],
  },
  'a ration that is used up': {
    clause: ration('30', 'KGM'),
    before: (trial) => trial.gives(30),
    refuses: [[{ ...handover, to: 'mo' }, 'wait-for-ration', 'custody-only']],
  },
  'a ration in litres': {
    clause: ration('30', 'LTR'),
    refuses: [[{ ...handover, to: 'mo' }, 'other-measure', 'custody-only']],
  },
  'shares for purposes': {
    clause: () => sharedAmong('repairs'),
    refuses: each([handover, sale], 'name-purpose', 'custody-only'),
  },
  'shares for other parties': {
    clause: () => sharedAmong(idOf('museum')),
    refuses: each([handover, sale], 'other-recipient', 'custody-only'),
  },
  'a share that is partly used': {
    clause: sharedAmong,
    before: (trial) => trial.gives(10),
    refuses: each([handover, sale], 'smaller-amount', 'wait-for-yield', 'custody-only'),
  },
  'a share that is used up': {
    clause: sharedAmong,
    before: (trial) => trial.gives(25),
    refuses: each([handover, sale], 'wait-for-yield', 'custody-only'),
  },
  'a required role': {
    clause: () => ({ ...on, kind: 'certified-keeper', roles: ['arbiter'] }),
    refuses: [...needsRole(), ...each([handover, sale], 'recipient-with-role')],
  },
  'a required second person': {
    clause: () => ({ ...on, kind: 'two-person', second: 'arbiter' }),
    refuses: each([handover, { ...handover, to: 'works' }], 'second-person'),
  },
  'a time limit': {
    clause: () => ({ ...on, kind: 'dwell', longest: { days: 7 } }),
    before: keepsSomeForAWeek,
    refuses: each([{ act: 'intake', to: 'works' }, request, handover, sale], 'pass-on-overdue'),
  },
  'a missing report': {
    clause: () => ({ ...on, kind: 'reporting', report: 'its use', every: { days: 7 }, closes: true }),
    before: keepsSomeForAWeek,
    refuses: each([{ act: 'intake', to: 'works' }, request, handover, sale], 'file-report'),
  },
  'a lockout': {
    clause: () => ({
      ...on,
      kind: 'barrier-response',
      closes: { attempts: 1, within: { days: 1 }, lasting: { days: 7 } },
    }),
    async before(trial) {
      await trial.raisesBarrier();
      await refusal(trial.tries({ act: 'request', by: 'meridian-agent' }));
      await trial.passes({ days: 1 });
    },
    refuses: each([intake, request, handover], 'wait-for-lockout'),
  },
  'a role required during a barrier': {
    clause: () => ({ ...on, kind: 'barrier-response', hands: ['arbiter'] }),
    before: (trial) => trial.raisesBarrier(),
    refuses: needsRole('wait-for-barrier'),
  },
  'a barrier': {
    before: (trial) => trial.raisesBarrier(),
    refuses: each([intake, request, handover, sale], 'wait-for-barrier'),
  },
};

const cases = Object.entries(SITUATIONS).flatMap(([name, situation]) =>
  situation.refuses.map(([attempt, ...remedies]) => ({ name, ...attempt, situation, attempt, remedies })),
);

test.each(cases)(
  'under $name, the advice on a refused $act for $to works',
  async ({ situation, attempt, remedies }) => {
    async function refused() {
      const trial = new Trial({ ...attempt });
      await trial.open(situation.clause?.(idOf(attempt.to)));
      await situation.before?.(trial);
      const { details } = await refusal(trial.tries());
      return { trial, advice: details['remedies'] };
    }
    const first = await refused();
    expect(first.advice).toEqual(remedies);
    for (const [index, remedy] of remedies.entries()) {
      const { trial } = index === 0 ? first : await refused();
      const step = FOLLOW[remedy](trial);
      await trial.tries(step instanceof Promise ? await step.then(() => ({})) : step);
    }
  },
);
