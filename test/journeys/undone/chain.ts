// A chain of custody after a late write-off, a load that was struck out, a cancelled sale and a rule's repeal.
import { keepsAtHome, openDealingTown } from '../../custody/custody-chain/town.ts';
import { kg } from '../../support/town-builders.ts';
import type { Scene } from './scene.ts';

export const chain: Scene = async (stage) => {
  const town = await stage.open(openDealingTown);
  const { kim, lee, mara, rana, zara } = town;
  await stage.admit({ keeper: kim, member: mara, steward: zara, buyer: rana });
  const material = await town.material('Copper');
  const [used, struck, kept] = [
    await town.takeIn(100, { material }),
    await town.takeIn(7331, { material }),
    await town.takeIn(400, { material }, lee),
  ];
  const phantom = await town.party('external', 'Phantom');
  await town.cancel(await town.makes(kim, 'POST /sales', { to: phantom, lines: [{ lot: kept }] }));
  await town.adopts('copper-stays', keepsAtHome(material));
  const lostAt = town.in({});
  await town.repeals('copper-stays');
  await town.does(kim, `POST /lots/${used}/write-offs`, { cause: 'used', quantity: kg(90) });
  await town.does(kim, `POST /lots/${used}/write-offs`, { cause: 'lost', reason: 'Blown away', occurredAt: lostAt });
  await town.correct(struck);
  const offer = { to: town.meridian, passes: 'ownership-and-custody' };
  const transfer = await town.makes(kim, `POST /lots/${kept}/offers`, offer);
  await town.does(rana, `POST /lots/${kept}/offers/${transfer}/acceptance`);
  await town.disputes(rana, { lot: kept, transfer });
  for (const lot of [used, struck]) await town.disputes(kim, { lot });
  await stage.forgetEmails();

  await stage.expectTruth({
    undone: [
      { told: /The last of it was lost/ },
      { told: /Held by Phantom|Phantom (\d+ \w+ |until [^.]+ )From /, histories: /^\/movements/ },
      { told: /Taken in, 7,331/ },
      { told: /“copper-stays” \(in force from (?![^)]* until )/ },
      { told: new RegExp(`"lot":"${struck}","how":"taken-in"`) },
    ],
    standing: [
      [/^\/cases\//, /The last of it was used on/],
      [/^\/case-files\/case\//, /The last of it was used on/],
      [/^\/case-files\/case\//, /Held by Meridian/],
      [/^\/case-files\/case\//, /Taken in, 400.kg: entered by Lee/],
      [/^\/lots\//, /“copper-stays” \(in force from [^)]* until /],
    ],
  });
};
