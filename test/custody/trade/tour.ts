// A tour of every route and event for sales with lines and prices.
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';
import { brl, cancel, correct, correctIntake, sell } from './selling.ts';

const AND_THE_BUYER = { ...MEMBERS, parties: ['to'] };

export const trade: YardTour = {
  sight: {
    SaleRecorded: AND_THE_BUYER,
    PriceSet: ({ isPrivate }) => (isPrivate ? MEMBERS : AND_THE_BUYER),
    SaleCorrectionProposed: MEMBERS,
    SaleCorrected: AND_THE_BUYER,
    SaleCorrectionDropped: MEMBERS,
    SaleCancelled: AND_THE_BUYER,
    TransferCancelled: { ...MEMBERS, parties: ['from', 'owner'] },
    WeightStated: { ...MEMBERS, parties: ['owner', 'to'] },
  },
  async walk(town) {
    const { kim, lee, rana, meridian: to, does, makes, reads } = town;
    const lot = await town.lot(await town.material(), 280);
    const offer = async () => `/sales/${await makes(kim, 'POST /sales', { to, lines: [{ lot, price: brl('2.35') }] })}`;
    await does(kim, `POST ${await offer()}/withdrawal`);
    await does(rana, `POST ${await offer()}/refusal`);
    const sale = await offer();
    await does(lee, `POST ${sale}/confirmation`);
    await does(rana, `POST ${sale}/acceptance`, { lines: [{ lot, arrived: kg(278) }] });
    for (const answer of ['refusal', 'confirmation']) {
      const id = await makes(kim, `POST ${sale}/corrections`, {
        lines: [{ lot, arrived: kg(271.5), price: brl('2.4') }],
      });
      await reads(kim, sale);
      await does(lee, `POST ${sale}/corrections/${id}/${answer}`);
    }
    const cans = await town.lot(await town.material('Cans'), 40);
    const mistake = await sell(town, await town.party('external', 'Birch Metals'), { lot: cans, price: brl('1') });
    await correct(town, mistake, { lot: cans, arrived: kg(40) });
    await correctIntake(town, cans, 42);
    await cancel(town, mistake);
    for (const path of ['/sales', '/sales/totals', sale, mistake]) await reads(kim, path);
  },
};
