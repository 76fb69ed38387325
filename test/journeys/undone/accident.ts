// Suspected sabotage ends as an accident or a false alarm. Each of its words names a suspect of its own.
import type { Somebody } from '../../support/person.ts';
import { openTownWithYard } from '../../support/town-builders.ts';
import type { Scene } from './scene.ts';

export const accident: Scene = async (stage) => {
  const town = await stage.open((argv) => openTownWithYard({ argv }));
  const { kim, lee, mara, zara, does, makes } = town;
  const [nils, anke] = [await town.member('Nils'), await town.member('Anke')];
  await town.elects({ auditor: [anke.id] });
  const wilma = await town.representative(town.loom, 'Wilma');
  const { body } = await does(zara, 'POST /access-keys', { kind: 'read', name: 'Office', readsDefence: true });
  const key = { token: body['secret'] as string };
  await stage.admit({ reporter: mara, witness: nils, keeper: lee, steward: zara, auditor: anke, facility: wilma, key });

  async function suspect(where: object) {
    const statement = 'It was Petrovic.';
    const sabotage = await makes(mara, 'POST /sabotage', { ...where, statement: 'It was Quispe.' });
    const { rows } = await town.reads<{ rows: { key: string }[] }>(zara, '/incidents');
    const path = `/incidents/${rows[0]?.key}`;
    await does(mara, `PUT /sabotage/${sabotage}/statement`, { statement, occurredAt: town.ago(60_000) });
    await does(nils, `POST /sabotage/${sabotage}/corroborations`, { statement: 'I saw Rossi there.' });
    await does(kim, `POST /sabotage/${sabotage}/corroborations`, {});
    await does(nils, `POST ${path}/notes`, { text: 'Rossi has a saw.' });
    return path;
  }
  const agrees = (who: Somebody, path: string) => does(who, `POST ${path}/agreement`);

  const burst = await suspect({ facility: town.loom });
  const wind = await suspect({ newPlace: 'Pump house' });
  const lorry = await suspect({ newPlace: 'Ramp' });
  await does(kim, `POST ${lorry}/closure`, { cause: 'Unknown.' });
  await stage.forgetEmails();

  await does(kim, `POST ${burst}/closure`, { cause: 'The hose burst.', isAccident: true });
  await agrees(mara, burst);
  await does(kim, `POST ${wind}/false-alarm`, { reason: 'It was the wind.' });
  await agrees(lee, wind);
  await does(kim, `PUT ${lorry}/closure`, { cause: 'A lorry backed into it.', isAccident: true });
  await agrees(zara, lorry);

  await stage.expectTruth({
    searches: ['sabotage', 'Petrov', 'Pump house', 'hose'],
    undone: [
      { told: /Petrovic|Quispe/, readBy: ['reporter', 'auditor'] },
      { told: /Rossi/, readBy: ['witness', 'auditor'] },
      { told: /suspected sabotage|sabotage report:|sabotage happened|damage confirmed|have confirmed the damage/i },
      // My page lists what its reader once did.
      { told: /reported sabotage/i, histories: /^\/my-page/ },
      { told: /"kinds?":\[?"sabotage"|(\| |,)Sabotage( \||,)|"state":"confirmed","reportedAt"/ },
      { told: /(one|[1-9]) reports? of sabotage|"sabotageReports":\{"count":[1-9]|Sabotage reports \| [1-9]/i },
    ],
    standing: [
      [/^\/incidents\/[^/]+$/, /Accident at Loom.*The hose burst.*Mara agreed that it was an accident/],
      [/^\/incidents\/[^/]+$/, /False alarm at Pump house.*Kim closed it as a false alarm/],
      [/^\/incidents\/[^/]+$/, /Accident at Ramp.*It was Petrovic/],
      [/^\/incidents.*\.xlsx/, /Pump house.*False alarm/],
      [/^\/incidents \(API\)/, /"kinds":\["other"\]/],
      [/^\/search/, /Accident at Loom/],
      [/^email$/, /Accident at Loom/],
      [/^email$/, /False alarm at Pump house/],
    ],
  });
};
