// A tour of filing evidence and reading it back.
import { expect } from '@jest/globals';
import { until } from '../../support/until.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const evidence: CastTour = {
  sight: {
    EvidenceFiled: MEMBERS,
    EvidenceFiledAgain: MEMBERS,
    EvidenceDeleted: MEMBERS,
  },

  async walk(town) {
    const { zara, oren, does, uploads, reads, refuses } = town;
    const { body: filed } = await uploads(zara, '/evidence', 'text/plain', 'a cut belt');
    expect((await uploads(oren, '/evidence', 'text/plain', 'a cut belt')).body).toEqual(filed);
    expect((await uploads(zara, '/evidence', 'application/x-www-form-urlencoded', 'seen=true')).status).toBe(415);
    expect((await uploads(zara, '/evidence', 'text/plain', '')).status).toBe(422);
    expect(await reads(zara, `/evidence/${filed['hash'] as string}`)).toEqual({ text: 'a cut belt' });

    const { body: photo } = await uploads(zara, '/evidence', 'image/jpeg', Buffer.from('ffd8ffd9', 'hex'));
    await reads(zara, `/evidence/${photo['hash'] as string}/picture`);
    await refuses('PictureNotCleanable', zara, `GET /evidence/${filed['hash'] as string}/picture`);

    const una = await town.member('Una');
    const { body: unused } = await uploads(una, '/evidence', 'text/plain', 'a payslip');
    const path = `/evidence/${unused['hash'] as string}`;
    await does(await town.operator(), 'POST /erasures', { person: una.id });
    await until(() => town.service.service.stores.blobs.isRemoved(unused['hash'] as string));
    await refuses('EvidenceIsDeleted', zara, `GET ${path}`);
    expect((await uploads(zara, '/evidence', 'text/plain', 'a payslip')).status).toBe(410);
  },
};
