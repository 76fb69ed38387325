// A tour of screen links and read keys.
import { expect } from '@jest/globals';
import { MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const accessKeys: CastTour = {
  sight: {
    AccessKeyCreated: MEMBERS,
    AccessKeyEndScheduled: MEMBERS,
    AccessKeyTakenOver: MEMBERS,
    AccessKeyRevoked: MEMBERS,
    AccessKeyUsed: MEMBERS,
  },

  async walk(town) {
    const { zara, oren, mira, does, refuses } = town;
    await refuses('StewardRequired', mira, 'POST /access-keys', { kind: 'read', name: 'My own charts' });
    await does(zara, 'POST /access-keys', { kind: 'screen', name: 'Library foyer' });
    const { id, secret } = (
      await does(zara, 'POST /access-keys', { kind: 'read', name: 'Grafana', readsDefence: true })
    ).body;
    const key = { id: id as string, token: secret as string };
    await does(key, 'GET /materials');
    await does(key, 'GET /incidents');
    await refuses('AccessKeyNotAllowed', key, 'GET /access-keys');
    expect((await does(mira, 'GET /access-keys')).body).toMatchObject([
      { kind: 'screen', name: 'Library foyer', createdBy: zara.id, lastUsedAt: null },
      { kind: 'read', name: 'Grafana', lastUsedAt: expect.any(String) },
    ]);
    await refuses('StewardRequired', mira, `DELETE /access-keys/${key.id}`);
    await does(oren, `DELETE /access-keys/${key.id}`);
    await refuses('NoSuchAccessKey', oren, `DELETE /access-keys/${key.id}`);
    await refuses('InvalidAccessKey', key, 'GET /materials');

    const leaver = await town.member('Leaving steward');
    await town.approves({ kind: 'grant-role', person: leaver.id, role: 'steward' });
    const hers = `/access-keys/${await town.makes(leaver, 'POST /access-keys', { kind: 'read', name: 'Office' })}`;
    await refuses('AccessKeyNotEnding', oren, `POST ${hers}/takeover`);
    await does(leaver, 'POST /membership/resignation');
    await town.readsAll(mira, '/access-keys');
    await refuses('StewardRequired', mira, `POST ${hers}/takeover`);
    await does(oren, `POST ${hers}/takeover`);
    await does(oren, `DELETE ${hers}`);
  },
};
