// Service worker that shows push messages, and opens a message's page when it is tapped. It controls no pages, so it
// does not replace the workers of the offline pages.
interface Alert {
  readonly title: string;
  readonly body: string;
  readonly language: string;
  readonly path: string;
  readonly tag: string;
  readonly isUrgent: boolean;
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
    listener: (event: ExtendableEvent & { readonly notification: Notification }) => void,
  ): void;
};

self.addEventListener('push', (event) => {
  const { title, body, language, path, tag, isUrgent } = event.data.json();
  // With the same tag, an alert that arrives twice is shown once.
  const options = { body, lang: language, tag, data: path, requireInteraction: isUrgent };
  event.waitUntil(self.registration.showNotification(title, options));
});

self.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(self.clients.openWindow(event.notification.data as string));
});

export {};
