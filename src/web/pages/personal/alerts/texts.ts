// Texts for push messages and webhooks.
import { message } from '#messages';
import { alertsEvents } from './event.texts.ts';

export const alerts = {
  devices: {
    title: 'Alerts',
    what: 'Get an alert on your phone for an alarm at a place you look after, a call for help or an emergency meeting. You are also reminded to vote, and to give back what you borrowed.',
    switchOn: 'Switch on alerts',
    on: 'Alerts are on for this device.',
    switchOffHere: 'Switch off alerts',
    switchOff: 'Switch off',
    another: 'Another device',
    since: message<{ day: string }>('Alerts on since {day}'),
    unsupported:
      'This browser cannot get alerts. They need JavaScript and HTTPS. On an iPhone, choose Share and Add to Home Screen, then open this page from there.',
    blocked: 'Your browser blocks notifications from this site. Allow them in its settings, then try again.',
    failed: 'Your browser could not set up alerts. Check your connection and try again, or use another browser.',
    subscription: 'Your browser’s details for alerts',
  },
  reached: {
    people: message<{ count: number }>(
      '{count, plural, =1 {The alert was sent to 1 person’s phone.} other {The alert was sent to {count} people’s phones.}}',
    ),
    nobodyYet: 'The alert has not reached a phone yet. Call people yourself.',
    webhooks: message<{ count: number }>(
      'It went to {count, plural, =1 {1 connected service} other {{count} connected services}}, such as a chat or a siren.',
    ),
    missed: 'See who was not reached',
  },
  record: {
    push: message<{ names: string }>('Alerted by phone notification: {names}.'),
    smtp: message<{ names: string }>('Alerted by email: {names}.'),
    file: message<{ names: string }>('Email only written to a file, because no mail server was set up: {names}.'),
    nothing: message<{ names: string }>('Not reached by phone notification or email: {names}.'),
    noPush: message<{ names: string }>('Not reached by phone notification, but perhaps by email: {names}.'),
    people: message<{ count: number }>('{count, plural, =1 {1 person} other {{count} people}}'),
  },
  undelivered: {
    title: 'Undelivered alerts',
    how: 'These alerts did not get through. If it is urgent, call the people yourself.',
    none: 'There are no undelivered alerts.',
    noEmail: 'This list leaves out email. An incident’s page says who was emailed about its alarms.',
    kinds: {
      alarm: 'Alarm',
      'call-for-help': 'Call for help',
      'vote-closes': 'A vote closes soon',
      'incident-closed': 'End of an incident',
      'gathering-cancelled': 'Cancelled gathering',
      'gathering-moved': 'Moved gathering',
      relinking: 'Warning of a new sign-in',
      'call-ended': 'End of a call for help',
      emergency: 'Emergency meeting',
      'session-off': 'Cancelled meeting',
      'loan-due': 'Reminder of a loan',
    },
    device: 'A member’s device',
    webhook: message<{ number: number }>('Connected service (webhook {number})'),
    causes: {
      NoDevice: 'Alerts are not switched on',
      Gone: 'The device no longer accepts alerts, and was removed',
      NotPublic: 'The device gave an address that is not public',
      Refused: 'The receiver refused it',
      Unavailable: 'The receiver did not answer, or reported an error',
      Expired: 'It was too late to send it',
    },
    yours: 'Check your own alerts',
  },
  ...alertsEvents,
};
