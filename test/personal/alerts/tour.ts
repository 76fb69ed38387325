// A tour of every route and event for push messages and webhooks.
import { randomBytes } from 'node:crypto';
import { createPushKeyPair } from '#personal/alerts/dispatch/web-push.ts';
import { dataOf } from '../../support/requests.ts';
import { AUDITORS, MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const alerts: YardTour = {
  sight: {
    AlertRoundTaken: AUDITORS,
    AlertSent: ({ kind }) => (kind === 'alarm' ? MEMBERS : AUDITORS),
  },
  checkedElsewhere: ['PushSwitchedOn', 'PushSwitchedOff'],
  async walk({ does, makes, reads, mara, kim, rana }) {
    const incident = await makes(mara, 'POST /incidents', { kind: 'other' });
    await reads(mara, `/alerts?subject=${incident}`);
    await reads(mara, `/alerts/reach/${incident}`);
    await does(kim, `POST /incidents/${incident}/false-alarm`, { reason: 'A drill' });

    // Rana is not a member, so nothing is ever sent to this endpoint.
    const keys = { p256dh: createPushKeyPair().getPublicKey('base64url'), auth: randomBytes(16).toString('base64url') };
    const { signIn } = dataOf(await does(rana, 'POST /sign-ins', { person: rana.id }));
    await does(rana, 'POST /my-page/push', { endpoint: 'https://push.invalid/rana', ...keys, signIn });
    const subscription = await makes(rana, 'PUT /my-page/push', {
      endpoint: 'https://push.invalid/new',
      ...keys,
      signIn,
    });
    await reads(rana, '/my-page/push');
    await does(rana, `DELETE /my-page/push/${subscription}`);
  },
};
