// A tour of mail addresses, and of the notices that are sent to them.
import { expect } from '@jest/globals';
import { deriveContactCode, CONTACT_KEY } from '#community';
import { letterIdOf, unsubscribeTokenOf } from '#personal/notices';
import { dataOf } from '../../support/requests.ts';
import { CAST_RULES, LASTING_EMERGENCY } from '../../support/town-with-cast.ts';
import { AUDITORS, STEWARDS_AND_AUDITORS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const notices: CastTour = {
  sight: {
    ContactEntered: { ...AUDITORS, persons: ['person'] },
    ContactConfirmed: { ...AUDITORS, persons: ['person'] },
    ContactWithdrawn: { ...AUDITORS, persons: ['person'] },
    NoticesChosen: { ...AUDITORS, persons: ['person'] },
    NoticeServed: { ...STEWARDS_AND_AUDITORS, persons: ['person'] },
    NoticeFailed: { ...STEWARDS_AND_AUDITORS, persons: ['person'] },
    NoticesSent: STEWARDS_AND_AUDITORS,
    PostHeld: STEWARDS_AND_AUDITORS,
  },
  // The post is only held where there are several replicas.
  notCaused: ['PostHeld'],

  async walk(town) {
    const { zara, chio, arno, anybody, does, makes, refuses, readsAll } = town;
    const key = town.service.service.stores.secrets.key(CONTACT_KEY);
    await town.approves({
      kind: 'change-rules',
      rules: { contest: { close: { days: 1 } }, emergency: LASTING_EMERGENCY },
    });
    const drawsArno = async (): Promise<void> => {
      const proposal = await town.frozen('A close call');
      await town.votes(proposal, 'yes', town.voters.slice(0, 3));
      await town.votes(proposal, 'no', town.voters.slice(3, 5));
      await town.passes({ days: 1 });
      const claim = { irregularity: 'miscount', affected: 1, remedy: 'recount', reasons: 'It was dark.' };
      const dispute = `/proposals/${proposal}/disputes/${await makes(chio, `POST /proposals/${proposal}/disputes`, claim)}`;
      await town.passes({});
      await does(arno, `POST ${dispute}/opinions`, { finding: 'rejected', reasons: 'It was noon.' });
    };

    // An arbiter must be told of a dispute. That fails until he has an address.
    await drawsArno();
    const address = town.personal('arnoldus.peat@fen.example');
    const { contact } = dataOf(await does(arno, 'PUT /my-page/contact', { address })) as { contact: string };
    const confirm = 'POST /my-page/contact/confirmation';
    const code = deriveContactCode(key, contact);
    await refuses('WrongCode', arno, confirm, { code: '000000000000' });
    await does(arno, confirm, { code });
    await refuses('NothingToConfirm', arno, confirm, { code });
    await does(arno, 'PUT /my-page/notices', { off: ['sunset'], language: 'de' });
    await drawsArno();
    await town.approves({ kind: 'change-rules', rules: { contest: { close: {} }, emergency: CAST_RULES.emergency } });
    await readsAll(arno, '/my-page/notices');
    await readsAll(zara, '/notices?state=failed&limit=2');

    const letter = letterIdOf({ kind: 'token', subject: '', since: '' }, contact);
    const unsubscribe = `/unsubscriptions/${unsubscribeTokenOf(key, letter)}`;
    await does(anybody, `GET ${unsubscribe}`);
    expect((await fetch(town.url + unsubscribe, { method: 'POST' })).status).toBe(200);
    const operator = await town.operator();
    const returned = { letter, status: '5.1.1' };
    await does(operator, 'POST /notices/returns', returned);
    await refuses('ReturnedBefore', operator, 'POST /notices/returns', returned);
    await does(arno, 'DELETE /my-page/contact');
    await refuses('NoContact', arno, 'DELETE /my-page/contact');
  },
};
