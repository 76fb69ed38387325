// A tour of a guardian suspending a clause, and of the vote that ratifies it.
import { expect } from '@jest/globals';
import { EVERYBODY } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const suspensions: CastTour = {
  sight: {
    ClauseSuspended: EVERYBODY,
    SuspensionRatified: EVERYBODY,
    SuspensionEnded: EVERYBODY,
  },

  async walk(town) {
    const { zara, goro, does, refuses, refusesEach, readsAll, approves } = town;
    await town.addsMaterial('hemp');
    const clauses = [{ kind: 'untouchable', id: 'hemp', materials: ['hemp'], parties: 'all-external' }];
    await approves({ kind: 'adopt-protocol', protocol: 'hemp-stays', clauses });
    const suspend = (protocol = 'hemp-stays', clause = 'hemp') =>
      `POST /protocols/${protocol}/clauses/${clause}/suspension`;
    const ground = 'endangers-people';
    await refuses('GuardianRequired', zara, suspend(), { ground });
    await refuses('ProtocolNotInForce', goro, suspend('never-was'), { ground });
    await refuses('NoSuchClause', goro, suspend('hemp-stays', 'none'), { ground });
    await refusesEach(goro, suspend(), {
      SuspensionTooLong: { ground, until: town.in({ hours: 73 }) },
      MalformedRequest: { ground: 'I do not like it' },
    });
    await does(goro, suspend(), { ground, until: town.in({ hours: 72 }) });
    await refuses('SuspendedBefore', goro, suspend(), { ground });
    await readsAll(zara, '/protocols/hemp-stays');
    const { id, secret } = (await does(zara, 'POST /access-keys', { kind: 'read', name: 'Charts' })).body;
    const key = { id: id as string, token: secret as string };
    const unnamed = { key: 'hemp-stays', state: 'suspended', suspended: [{ by: null }], refusals: 0 };
    expect((await does(key, 'GET /protocols/hemp-stays')).body).toMatchObject(unnamed);
    expect((await does(key, 'GET /protocols?state=suspended')).body).toMatchObject({ rows: [unnamed] });
    await does(zara, `DELETE /access-keys/${key.id}`);
    await approves({ kind: 'ratify-suspension', protocol: 'hemp-stays', clause: 'hemp', until: town.in({ days: 4 }) });
    await town.passes({ days: 3 });
  },
};
