// A tour of every route and event for material that has left against a rule.
import type { SaleShown } from '#custody/trade/sales.queries.ts';
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';
import { brl, cancel, correct } from '../trade/selling.ts';

export const breaches: YardTour = {
  sight: {
    BreachReported: MEMBERS,
    BreachExplained: MEMBERS,
    BreachReportConfirmed: MEMBERS,
    BreachReportDeclined: MEMBERS,
    BreachReportWithdrawn: MEMBERS,
    BreachRecorded: MEMBERS,
    BreachCorrected: MEMBERS,
  },
  async walk(town) {
    const { kim, zara, does, makes, reads } = town;
    const brass = await town.material('Brass');
    const lot = await town.lot(brass, 500);
    const to = await town.party('external', 'Alder Metals');
    const quotas = [{ party: to, quantity: kg(100), window: { days: 7 } }];
    await town.enacts('little-brass-leaves', [
      { kind: 'untouchable', id: 'brass', materials: [brass], parties: 'all-external', quotas },
    ]);
    const truck = { to, lines: [{ lot, quantity: kg(120), price: brl('6') }], occurredAt: town.ago(0) };
    await town.passes({ days: 2 });
    const { body } = await town.refuses('DeniedByProtocol', kim, 'POST /sales', truck);
    const { attempt } = body['details'] as { attempt: string };
    const report = async (more = {}) =>
      `/breaches/${await makes(kim, 'POST /breaches', { ...truck, attempts: [attempt], ...more })}`;
    await does(kim, `POST ${await report({ explanation: 'I had not heard of the vote.' })}/withdrawal`);
    await does(zara, `POST ${await report()}/refusal`, { reason: 'Weigh the heap first.' });
    await cancel(town, `/sales/${await makes(zara, `POST ${await report()}/confirmation`)}`);
    const breach = await report();
    await does(kim, `POST ${breach}/explanation`, { explanation: 'The driver loaded the wrong bin.' });
    const sale = await makes(zara, `POST ${breach}/confirmation`);
    for (const path of ['/breaches', '/breaches?about=little-brass-leaves&state=booked', breach, `/sales/${sale}`])
      await reads(kim, path);
    await reads(kim, '/protocols/little-brass-leaves/since-the-vote');
    const { lines } = await reads<SaleShown>(kim, `/sales/${sale}`);
    await correct(town, `/sales/${sale}`, { lot: lines[0]!.lot, arrived: kg(90) });
  },
};
