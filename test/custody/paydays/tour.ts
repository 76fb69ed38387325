// A tour of the routes and events for paydays.
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';
import { brl, correct, sell } from '../trade/selling.ts';

export const paydays: YardTour = {
  sight: {
    PaydayRecorded: MEMBERS,
    MemberPaid: MEMBERS,
    PaydayStruckOut: MEMBERS,
    DebtSettlementEntered: MEMBERS,
    DebtSettlementConfirmed: MEMBERS,
    DebtSettlementWithdrawn: MEMBERS,
  },
  async walk(town) {
    const { kim, lee, mara, community: owner, place, does, makes, reads } = town;
    const material = await town.material();
    const bring = (broughtBy = mara.id) =>
      makes(kim, 'POST /intakes', { material, quantity: kg(20), owner, custodian: owner, place, broughtBy });
    const record = async (choices: object) => makes(kim, 'POST /paydays', { until: await town.head(), ...choices });
    await does(kim, 'POST /paydays/opening', { paidUntil: '2000-01-01', method: 'sold' });
    const lot = await bring();
    const sale = await sell(town, await town.party('external', 'Birch Metals'), { lot, price: brl('2') });
    await reads(mara, '/paydays/next?costs=BRL:4');
    await record({ costs: [{ amount: '4', currency: 'BRL' }] });
    await correct(town, sale, { lot, price: brl('1') });
    await bring(kim.id);
    const settle = (terms: object) =>
      makes(kim, 'POST /debt-settlements', {
        member: mara.id,
        amount: '2',
        currency: 'BRL',
        reason: 'Agreed',
        ...terms,
      });
    await does(kim, `POST /debt-settlements/${await settle({ way: 'let-go' })}/withdrawal`);
    const settlement = await settle({ way: 'paid-back' });
    await does(lee, `POST /debt-settlements/${settlement}/confirmation`);
    await reads(mara, `/debt-settlements/${settlement}`);
    const payday = await record({ method: 'value', share: { amount: '10', currency: 'BRL' } });
    await does(kim, `POST /paydays/${payday}/cancellation`);
    for (const path of ['/my-page/statements', '/paydays', `/paydays/${payday}`]) await reads(mara, path);
  },
};
