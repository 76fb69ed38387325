// Response schemas of the alert routes.
import { instant, objectOf } from '#http';
import { ALERT_KINDS, FAILURES } from './alert.ts';
import type { Reach, Undelivered } from './alerts.queries.ts';

const subscription = objectOf({
  subscription: { type: 'string', format: 'uuid', description: 'Id of the subscription.' },
  signIn: {
    type: ['string', 'null'],
    description: 'Id of the browser’s sign-in, if any. The subscription ends when that browser is signed out.',
  },
  at: instant('When it was switched on.'),
});

export const myPush = objectOf({
  publicKey: { type: 'string', description: 'The service’s VAPID key in base64url, for `applicationServerKey`.' },
  signIn: { type: ['string', 'null'], description: 'Id of this browser’s sign-in. Null if you sent a token.' },
  subscriptions: { type: 'array', items: subscription, description: 'One for each device, oldest first.' },
});

export const reach = objectOf<Reach>({
  people: {
    type: 'integer',
    description: 'People for whom a push service accepted the alert. That does not prove that they have seen it.',
  },
  webhooks: { type: 'integer', description: 'Webhooks that accepted it.' },
});

export const undeliveredAlert = objectOf<Undelivered>({
  kind: { type: 'string', enum: ALERT_KINDS, description: 'The kind of alert.' },
  subject: {
    type: 'string',
    description:
      'Id of the incident, call for help, gathering, meeting, proposal, relinked person or reminder of a loan.',
  },
  title: {
    type: 'string',
    description:
      'The place of an alarm, what was borrowed, or the title of a call for help, a gathering or a meeting. May be empty.',
  },
  person: { type: ['string', 'null'], description: 'Id of the person it was for. Given only for alarms.' },
  webhook: { type: ['integer', 'null'], description: 'The webhook’s place in the operator’s list, from 1.' },
  cause: {
    type: 'string',
    enum: FAILURES,
    description:
      'Why it was not delivered. `NoDevice`: the person has no alerts switched on. `Gone`: the subscription has ' +
      'ended. `NotPublic`: its address is private. `Refused`: the receiver refused it permanently. `Unavailable`: ' +
      'it is retried until it is stale. `Expired`: it was stale before the first try.',
  },
  status: { type: ['integer', 'null'], description: 'The HTTP status that the receiver answered with, if any.' },
  at: instant('When the failure was recorded.'),
});
