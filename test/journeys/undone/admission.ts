// A steward agrees to an applicant, and then refuses him. He appeals, and another steward agrees.
import { openTown } from '../../support/town-builders.ts';
import type { Scene } from './scene.ts';

export const admission: Scene = async (stage) => {
  const town = await stage.open((argv) => openTown({ argv, rules: { admission: 2 } }));
  const { zara, oren, iva, does } = town;
  const kai = await town.applicant('Kai');
  await stage.admit({ zara, iva, kai });
  await does(zara, `POST /members/${kai.id}/admission`, { roles: ['keeper'] });
  await stage.forgetEmails();
  await does(zara, `POST /members/${kai.id}/refusal`, { reasons: 'I was mistaken.' });
  await does(kai, 'POST /membership/appeal', { statement: 'Please look again.' });
  await does(oren, `POST /members/${kai.id}/admission`);
  await stage.expectTruth({
    undone: [
      { told: /Zara (and Oren )?ha(s|ve) agreed|Oren and Zara|making them a keeper/ },
      { told: new RegExp(`"supportedBy":\\[[^\\]]*${zara.id}`) },
    ],
    searches: ['Kai'],
    standing: [
      [/^\/members$/, /Oren has agreed/],
      [/^\/$/, /1 of 2 stewards/],
    ],
  });
};
