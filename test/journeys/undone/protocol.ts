// Copper is sold an hour before a protocol takes effect, and an hour after it is repealed.
import { kg, openTownWithYard } from '../../support/town-builders.ts';
import type { Scene } from './scene.ts';

const HOUR = 3_600_000;

export const protocol: Scene = async (stage) => {
  const town = await stage.open((argv) => openTownWithYard({ argv }));
  const { kim, mara, rana, zara } = town;
  await stage.admit({ zara, mara, rana });
  const [copper, dealer] = [await town.material('Copper'), await town.party('external', 'Dealer')];
  const lot = await town.lot(copper, 1000);
  const sell = (amount: number, when: object = {}) =>
    town.does(kim, 'POST /sales', { to: dealer, lines: [{ lot, quantity: kg(amount) }], ...when });

  await town.enacts('copper-stays', [
    { kind: 'untouchable', id: 'kept', materials: [copper], parties: [town.meridian] },
  ]);
  await sell(417, { occurredAt: town.ago(HOUR) });
  await town.does(kim, `POST /lots/${lot}/write-offs`, { cause: 'lost', quantity: kg(3), reason: 'Dust' });
  await town.decides({ kind: 'repeal-protocol', protocol: 'copper-stays' });
  await town.passes({ hours: 1 });
  await sell(239);

  // The town's own figures have both sales.
  const histories = /^(?!\/protocols\/)/;
  await stage.expectTruth({
    undone: [
      { told: /Passed on to outsiders (417|239|656) kg|of 1,000 kg/, histories },
      { told: /"passedOn":"(417|239|656)"/, histories },
    ],
    standing: [
      [/^\/protocols\/copper-stays$/, /580 kg of 583 kg.*Left before it took effect 417 kg/],
      [/since-the-vote \(API\)$/, /"stockAtStart":"583".*"inStock":"580","passedOn":"0"/],
      [/^\/movements\?measure=passedOn.*until=/, /417 kg.*It counts until/],
      [/^\/movements\?measure=inStock.*until=/, /580 kg.*It counts until/],
    ],
  });
};
