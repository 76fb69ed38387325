// Sales come back whole or in part, are cancelled, and have their loads, weights and prices corrected.
import type { SaleShown } from '#custody/trade/sales.queries.ts';
import { brl, cancel, correct, correctIntake, OWN, sell } from '../../custody/trade/selling.ts';
import { kg, openTownWithYard } from '../../support/town-builders.ts';
import type { Scene, Undone } from './scene.ts';

/** A sum as pages, workbooks and the API's totals have it. A list of corrections says what it replaced. */
function formerValue(sum: number): Undone {
  const onPages = `(?<!instead of )R\\$${sum.toLocaleString('en')}\\.00`;
  return { told: new RegExp(`${onPages}|\\| ${sum}( \\||$)|"(total|valueKept)":\\[?\\{"amount":"${sum}\\b`, 'm') };
}

const formerWeight = (weight: number): Undone => ({
  told: new RegExp(`(sold|Accepted|Sent) ${weight} kg|"(accepted|kept)":"${weight}"`),
});

export const sale: Scene = async (stage) => {
  const town = await stage.open((argv) => openTownWithYard({ argv }));
  const { zara, kim, mara, rana, meridian, community, does, makes, reads } = town;
  await stage.admit({ kim, mara, rana });
  const dealer = await town.party('external', 'Alder Metals');
  async function sellLoad(to: string, name: string, weight: number, price: string) {
    const lot = await town.lot(await town.material(name), weight);
    return { lot, path: await sell(town, to, { lot, price: brl(price) }) };
  }

  const cans = await sellLoad(dealer, 'Cans', 1000, '7.13');
  await does(kim, `POST /lots/${cans.lot}/handovers`, { to: community, passes: OWN });

  const zinc = await sellLoad(meridian, 'Zinc', 800, '3.11');
  await does(rana, `POST ${zinc.path}/acceptance`);
  const forMeridian = { headers: { 'biolithic-on-behalf-of': meridian } };
  await does(rana, `POST /lots/${zinc.lot}/offers`, { to: community, passes: OWN, quantity: kg(200) }, forMeridian);
  const { rows } = await reads<{ rows: { key: string; lot: string }[] }>(kim, `/transfers?to=${community}`);
  const forUs = { headers: { 'biolithic-on-behalf-of': community } };
  await does(kim, `POST /lots/${rows[0]!.lot}/offers/${rows[0]!.key}/acceptance`, {}, forUs);

  const tin = await sellLoad(meridian, 'Tin', 437, '2');
  await does(rana, `POST ${tin.path}/acceptance`);
  await correctIntake(town, tin.lot, 391);

  const copper = await sellLoad(meridian, 'Copper', 300, '6');
  await does(rana, `POST ${copper.path}/acceptance`, { lines: [{ lot: copper.lot, arrived: kg(280) }] });
  await correct(town, copper.path, { lot: copper.lot, arrived: kg(292) });

  const iron = await sellLoad(dealer, 'Iron', 655, '5');
  await correct(town, iron.path, { lot: iron.lot, sent: kg(65) });

  const lead = await sellLoad(dealer, 'Lead', 100, '9.17');
  await correct(town, lead.path, { lot: lead.lot, price: brl('4.19') });

  await cancel(town, (await sellLoad(dealer, 'Nickel', 111, '13')).path);

  const brass = await town.material('Brass');
  const lot = await town.lot(brass, 127);
  const quotas = [{ party: dealer, quantity: kg(100), window: { days: 30 } }];
  await town.enacts('little-brass-leaves', [
    { kind: 'untouchable', id: 'brass', materials: [brass], parties: 'all-external', quotas },
  ]);
  const truck = { to: dealer, lines: [{ lot }], occurredAt: town.ago(0), explanation: 'The truck had left.' };
  const breach = await makes(zara, `POST /breaches/${await makes(kim, 'POST /breaches', truck)}/confirmation`);
  await stage.forgetEmails();
  await correctIntake(town, lot, 93);
  const [{ key: transfer } = { key: '' }] = (await reads<SaleShown>(kim, `/sales/${breach}`)).lines;

  await stage.expectTruth({
    undone: [
      // A delivery note says what was delivered, and under that what came back.
      ...[7130, 2488].map((sum) => ({ ...formerValue(sum), histories: /\/note\b/ })),
      ...[874, 1680, 3275, 917, 1443].map(formerValue),
      ...[437, 655, 127].map(formerWeight),
      { told: /sold (1,000|800|111) kg|[Aa]ccepted 292 kg/ },
      // A case file lists the record's entries, each of which names who entered it.
      { told: /(?<!entered, )went against|"broke":\[\{|"finding":"breach"|\bBreach\b/ },
    ],
    searches: ['Alder', 'Tin'],
    standing: [
      [new RegExp(`^${cans.path}$`), /Everything in this sale to Alder Metals came back/],
      [new RegExp(`^${zinc.path}$`), /Sold to Meridian for R\$1,866\.00/],
      [/\/arrival$/, /sold 600 kg of zinc.*which makes R\$1,866\.00\. Came back: 200 kg/is],
      [/\/arrival$/, /sold 391 kg of tin.*Accepted 391 kg.*accepted 437 kg.*391 kg instead of 437 kg/is],
      [/\/note\?prices=yes$/, /Came back: 200 kg/],
      [/^\/parties\//, /Zinc, 600 kg.*R\$1,866\.00/s],
      [/^\/sales\.xlsx/, /\| 5144$/m],
      [/^\/transfers\.xlsx/, /Tin.*\| 391 \| 391 \| 391/],
      [new RegExp(`^/sales/${breach}$`), /No breach/],
      [new RegExp(`^/transfers/${transfer} `), /"accepted":"93"/],
    ],
  });
};
