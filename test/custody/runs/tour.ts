// A tour of every route and event for facilities, runs and yields.
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const runs: YardTour = {
  sight: {
    FacilityDescribed: { ...MEMBERS, parties: ['facility'] },
    RecipeAdded: { ...MEMBERS, parties: ['facility'] },
    RecipeRetired: { ...MEMBERS, parties: ['facility'] },
    RunRecorded: { ...MEMBERS, parties: ['facility', 'owner'] },
    RunReviewed: { ...MEMBERS, parties: ['facility', 'owner'] },
    RunCorrectionProposed: { ...MEMBERS, parties: ['facility', 'owner'] },
    RunCorrectionDropped: { ...MEMBERS, parties: ['facility', 'owner'] },
    RunCorrected: { ...MEMBERS, parties: ['facility', 'owner'] },
  },
  async walk(town) {
    const { does, makes, reads, kim, lee, mara, loom } = town;
    const pellets = await town.material('Pellets');
    const silk = await town.material('Silk');
    const lot = await town.lot(pellets, 100, { custodian: loom });
    await does(kim, `PUT /facilities/${loom}`, { type: 'bioloom', state: 'in-use' });
    const made = { outputs: [{ material: silk, quantity: kg(8) }], losses: [{ name: 'Water', mass: kg(2) }] };
    const inputs = [{ material: pellets, quantity: kg(10) }];
    const recipe = await makes(kim, `POST /facilities/${loom}/recipes`, {
      name: 'Silk',
      tolerance: 5,
      inputs,
      ...made,
    });
    const run = await makes(kim, 'POST /runs', { facility: loom, recipe, inputs: [{ lot }], ...made });
    await does(lee, `POST /runs/${run}/review`, { note: 'Probably a typing slip.' });
    const striking = await makes(kim, `POST /runs/${run}/cancellation`, { reason: 'Entered twice.' });
    await does(lee, `POST /runs/${run}/corrections/${striking}/refusal`);
    const correction = await makes(kim, `POST /runs/${run}/corrections`, {
      lots: [{ lot, quantity: kg(10) }],
      reason: 'Only one sack.',
    });
    await does(kim, `POST /lots/${await town.lot(silk, 1)}/offers`, {
      to: mara.id,
      passes: 'ownership-and-custody',
      purpose: silk,
    });
    for (const path of [
      '/facilities',
      `/facilities/${loom}`,
      `/facilities/${loom}/runs`,
      `/runs/${run}`,
      '/yields',
      `/yields/${silk}`,
    ]) {
      await reads(mara, path);
    }
    await does(lee, `POST /runs/${run}/corrections/${correction}/confirmation`);
    await does(kim, `DELETE /facilities/${loom}/recipes/${recipe}`);
  },
};
