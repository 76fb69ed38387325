// Reads the operator's list of webhooks. The command line loads this file, so it imports nothing.

/** The alerts that `only=` chooses among. */
export const TOPICS = ['alarm', 'call-for-help', 'vote-closes'] as const;
type Topic = (typeof TOPICS)[number];

export interface WebhookTarget {
  /** Position in the list, from 1. Pages and logs show this number, because the URL may be secret. */
  readonly number: number;
  readonly url: string;
  /** Only a chat may go without one, because chats check no signatures. */
  readonly secret: string | undefined;
  readonly topics: readonly Topic[];
  /** Off by default, because a siren rings at every request. */
  readonly takesEndings: boolean;
  /** Whether to leave out an alarm that is repeated only because it got its place or nobody answered, which a siren cannot say. */
  readonly ringsOnce: boolean;
  readonly isChat: boolean;
}

const SETTINGS = ['secret', 'only', 'endings', 'once', 'format'];

/** Decodes it as strictly as signing will. Standard Webhooks asks for at least 24 bytes. */
function isSecret(text: string): boolean {
  const [, key = ''] = /^whsec_(\S+)$/.exec(text) ?? [];
  try {
    return Uint8Array.fromBase64(key, { lastChunkHandling: 'strict' }).length >= 24;
  } catch {
    return false;
  }
}

const isTopic = (text: string): text is Topic => TOPICS.some((topic) => topic === text);

function parseWebhook(text: string, number: number): WebhookTarget {
  const wrong = (problem: string) => new Error(`webhook ${number} ${problem}`);
  const url = URL.parse(text);
  if (!url || !/^https?:$/.test(url.protocol)) throw wrong('must be an http or https URL');
  if (/%(?![\da-f]{2})/i.test(`${url.username}:${url.password}`))
    throw wrong('has a % in its user name or password; write it as %25');
  // In base64, a plus sign is not a space.
  const settings = new URLSearchParams(url.hash.slice(1).replaceAll('+', '%2B'));
  if ([...settings.keys()].some((name) => !SETTINGS.includes(name)))
    throw wrong('takes only secret=, only=, endings=yes, once=yes and format=chat after the #');
  const isSet = (name: string, value: string): boolean => {
    if (settings.getAll(name).some((given) => given !== value))
      throw wrong(`takes ${name}=${value}, or no ${name}= at all`);
    return settings.has(name);
  };
  const takesEndings = isSet('endings', 'yes');
  const ringsOnce = isSet('once', 'yes');
  const isChat = isSet('format', 'chat');
  const secret = settings.get('secret') ?? undefined;
  if (secret === undefined ? !isChat : !isSecret(secret))
    throw wrong(
      'needs #secret=whsec_ followed by at least 24 bytes in base64: try openssl rand -base64 32. A chat takes #format=chat instead',
    );
  const topics = settings.has('only') ? settings.getAll('only').join().split(',') : [...TOPICS];
  if (!topics.every(isTopic)) throw wrong(`takes only= with some of ${TOPICS.join(',')}`);
  url.hash = '';
  return { number, url: url.href, secret, topics, takesEndings, ringsOnce, isChat };
}

/** @throws Error that says what is wrong, without quoting any URL or secret */
export function parseWebhooks(text: string): readonly WebhookTarget[] {
  const webhooks = (text.match(/\S+/g) ?? []).map((one, index) => parseWebhook(one, index + 1));
  if (new Set(webhooks.map(({ url }) => url)).size < webhooks.length) throw new Error('lists the same URL twice');
  return webhooks;
}
