// Reads the operator's list of webhooks. The command line loads this file, so it imports nothing.

export const ALERT_KINDS = ['alarm', 'call-for-help', 'vote-closes'] as const;
export type AlertKind = (typeof ALERT_KINDS)[number];

export interface WebhookTarget {
  /** Position in the list, from 1. Pages and logs show this number, because the URL may be secret. */
  readonly number: number;
  readonly url: string;
  readonly secret: string;
  readonly kinds: readonly AlertKind[];
}

/** Standard Webhooks asks for at least 24 bytes. */
const SECRET = /^whsec_(?:[A-Za-z0-9+/]{4}){8,}(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

const isKind = (text: string): text is AlertKind => (ALERT_KINDS as readonly string[]).includes(text);

function parseWebhook(text: string, number: number): WebhookTarget {
  const wrong = (problem: string) => new Error(`webhook ${number} ${problem}`);
  const url = URL.parse(text);
  if (!url || !/^https?:$/.test(url.protocol)) throw wrong('must be an http or https URL');
  // In base64, a plus sign is not a space.
  const settings = new URLSearchParams(url.hash.slice(1).replaceAll('+', '%2B'));
  if ([...settings.keys()].some((name) => name !== 'secret' && name !== 'only'))
    throw wrong('takes only secret= and only= after the #');
  const secret = settings.get('secret') ?? '';
  if (!SECRET.test(secret))
    throw wrong('needs #secret=whsec_ followed by at least 24 bytes in base64: try openssl rand -base64 32');
  const kinds = settings.has('only') ? settings.getAll('only').join().split(',') : [...ALERT_KINDS];
  if (!kinds.every(isKind)) throw wrong(`takes only= with some of ${ALERT_KINDS.join(',')}`);
  url.hash = '';
  return { number, url: url.href, secret, kinds };
}

/** @throws Error that says what is wrong, without quoting any URL or secret */
export function parseWebhooks(text: string): readonly WebhookTarget[] {
  const webhooks = (text.match(/\S+/g) ?? []).map((one, index) => parseWebhook(one, index + 1));
  if (new Set(webhooks.map(({ url }) => url)).size < webhooks.length) throw new Error('lists the same URL twice');
  return webhooks;
}
