// Service worker that shows push messages, and opens a message's page when it is tapped. It controls no pages, so it
// does not replace the workers of the offline pages.
import { renewSubscription } from './push-subscription.ts';

interface Alert {
  readonly title: string;
  readonly body: string;
  readonly language: string;
  readonly path: string;
  readonly tag: string;
  readonly isUrgent: boolean;
  /** For an ending, the paths of the alerts that it ends. */
  readonly replaces?: readonly string[];
}

interface ExtendableEvent {
  waitUntil(work: Promise<unknown>): void;
}

declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { openWindow(url: string): Promise<unknown> };
  addEventListener(
    type: 'push',
    listener: (event: ExtendableEvent & { readonly data: { json(): Alert } }) => void,
  ): void;
  addEventListener(
    type: 'notificationclick',
    listener: (event: ExtendableEvent & { readonly notification: { readonly data: string; close(): void } }) => void,
  ): void;
  addEventListener(type: 'pushsubscriptionchange', listener: (event: ExtendableEvent) => void): void;
};

async function showAlert({ title, body, language, path, tag, isUrgent, replaces }: Alert): Promise<void> {
  // With the same tag, an alert that arrives twice is shown once.
  const options = { body, lang: language, tag, data: path, requireInteraction: isUrgent };
  await self.registration.showNotification(title, options);
  if (!replaces) return;
  // An alarm stays on the screen until it is closed.
  for (const shown of await self.registration.getNotifications())
    if (shown.tag !== tag && replaces.includes(shown.data)) shown.close();
}

self.addEventListener('push', (event) => event.waitUntil(showAlert(event.data.json())));

self.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(self.clients.openWindow(event.notification.data));
});

self.addEventListener('pushsubscriptionchange', (event) =>
  event.waitUntil(renewSubscription(self.registration.pushManager)),
);
