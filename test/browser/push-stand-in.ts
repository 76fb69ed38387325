// A browser's push subscription without a push service, since a real subscription would call out.

interface PushSubscriptionJson {
  readonly endpoint: string;
  readonly keys: { readonly p256dh: string; readonly auth: string };
}

/** An init script. It keeps the permission and the subscription in localStorage, as a browser keeps them between pages. */
export const pushStandIn = (subscription: PushSubscriptionJson): string => `
  Object.defineProperty(Notification, 'permission', { get: () => localStorage.permission ?? 'default' });
  Notification.requestPermission = async () => Notification.permission;
  const endpoint = localStorage.endpoint ?? '${subscription.endpoint}';
  const made = { endpoint, toJSON: () => ({ ...${JSON.stringify(subscription)}, endpoint }), unsubscribe: async () => delete localStorage.vapid };
  PushManager.prototype.getSubscription = async () => (localStorage.vapid ? made : null);
  PushManager.prototype.subscribe = async (options) => ((localStorage.vapid = options.applicationServerKey), made);
`;
