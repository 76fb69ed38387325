// A tour of a vote that is sealed for three trustees, two of whom open it after the close.
import { expect } from '@jest/globals';
import { newPrivateKey, publicKeyOf, sealBallot, type Sealing } from '#governance/voting/sealing.ts';
import { DECISION_READERS, MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const privacy: CastTour = {
  sight: {
    UnsealingBegan: DECISION_READERS,
    TrusteeKeyBrought: DECISION_READERS,
    TrusteeKeyReleased: DECISION_READERS,
    BallotsUnsealed: MEMBERS,
  },

  async walk(town) {
    const { zara, oren, iva, mira, anybody, does, makes, refuses, refusesEach, readsAll } = town;
    const draft = { title: 'Quietly', prose: 'So.', measure: { kind: 'resolution' }, privacy: 'sealed' };
    const proposal = await makes(mira, 'POST /proposals', draft);
    const path = `/proposals/${proposal}`;
    const bring = `POST ${path}/trustee-keys`;
    const release = `POST ${path}/trustee-keys/release`;
    const keys = [newPrivateKey(), newPrivateKey(), newPrivateKey()] as const;
    await refuses('WrongPhase', iva, bring, { key: publicKeyOf(keys[0]) });
    await does(mira, `POST ${path}/submission`);
    await does(zara, `POST ${path}/admission`);
    await refusesEach(iva, bring, { MalformedRequest: { key: 'short' }, KeyNotUsable: { key: 'A'.repeat(43) } });
    await does(iva, bring, { key: publicKeyOf(keys[0]) });
    await refuses('KeyUsedBefore', zara, bring, { key: publicKeyOf(keys[0]) });
    await does(zara, bring, { key: publicKeyOf(keys[1]) });
    await does(oren, bring, { key: publicKeyOf(keys[2]) });
    await refuses('InvalidTrustees', zara, `POST ${path}/freeze`, { trusteeKeys: keys });
    await does(zara, `POST ${path}/freeze`, { trusteeKeys: keys.map(publicKeyOf) });

    await town.expectState(proposal, 'voting');
    const { vote, sealing } = await town.reads<{ vote: string; sealing: Sealing }>(anybody, `${path}/sealing`);
    await refuses('NotSealed', iva, `PUT ${path}/ballot`, { choice: 'yes' });
    for (const voter of town.voters)
      await does(voter, `PUT ${path}/ballot`, { choice: await sealBallot(sealing, { vote, voter: voter.id }, 'yes') });
    await readsAll(iva, path, `${path}/sealing`, `${path}/ballots`, `${path}/ballot`);
    await refuses('CountsNotTold', iva, `GET ${path}/outlook`);

    await town.passes({ days: 1 });
    await town.expectState(proposal, 'unsealing');
    await refuses('NotTheTrustee', oren, release, { privateKey: keys[0] });
    await does(iva, release, { privateKey: keys[0] });
    await refuses('KeyReleasedAlready', iva, release, { privateKey: keys[0] });
    await does(zara, release, { privateKey: keys[1] });
    expect((await town.reads(anybody, path))['certificate']).not.toBeNull();
    await readsAll(iva, path, `${path}/ballots`, `${path}/recount`);
    await town.passes({ days: 2 });
  },
};
