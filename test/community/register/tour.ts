// A tour of importing a register of members. One import is rejected, and one is confirmed.
import { expect } from '@jest/globals';
import { browserOf } from '../../support/plain-browser.ts';
import { MEMBERS, OFFICERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const register: CastTour = {
  sight: {
    ImportBegun: OFFICERS,
    RowsStaged: OFFICERS,
    ImportProposed: MEMBERS,
    ImportSupported: MEMBERS,
    ImportConfirmed: MEMBERS,
    ImportRejected: MEMBERS,
    MembersEntered: MEMBERS,
    MemberReadmitted: MEMBERS,
  },

  async walk(town) {
    const { zara, oren, iva, does, readsAll } = town;
    const upload = async (csv: string) =>
      (await town.uploads(zara, '/register/imports', 'text/csv; charset=windows-1252', Buffer.from(csv, 'latin1')))
        .body;
    const imports = async (): Promise<string> => {
      const uploaded = await upload(`number,name\n7,${town.personal('Rosamunde Quaywäter')}`);
      const path = `/register/imports/${uploaded['import'] as string}`;
      await readsAll(oren, path, `${path}/persons`);
      return path;
    };
    expect(await upload('number\n7')).toMatchObject({ name: 'InvalidRegister' });
    await does(oren, `POST ${await imports()}/rejection`, { reason: 'Last year’s.' });
    const path = await imports();
    for (const steward of [oren, iva]) await does(steward, `POST ${path}/confirmation`);
    await town.passes({ days: 7 });
    const { person } = await town.reads<{ person: string }>(zara, '/register/person?number=7');

    const strikes = async (because: string) => {
      await does(zara, `POST /members/${person}/striking`, { because });
      await does(oren, `POST /members/${person}/striking/confirmation`);
      await town.passes({ days: 15 });
    };
    await strikes('left');

    // Only the page readmits.
    const { name } = await town.reads<{ name: string }>(zara, `/members/${person}`);
    const steward = await browserOf(town.service, zara.id);
    const { location } = await steward.send('/register/persons', { name, 'distinct.name0': `${person} ${name}` });
    for (const other of [oren, iva]) await does(other, `POST ${location?.replace(/persons$/, 'confirmation')}`);
    await town.passes({ days: 7 });
    expect(await town.reads(zara, `/members/${person}`)).toMatchObject({ status: 'member' });

    // She cannot sign in, and other tours need every member to vote.
    await strikes('moved-away');
  },
};
