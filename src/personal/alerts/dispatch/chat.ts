// The chat format of a webhook: one body that Slack, Mattermost, Discord and ntfy all accept. Each reads its own
// property and ignores the others. Members type titles and places, so these must not ping a room or disguise a link.
import { escapeXml } from '#kernel';

const ZERO_WIDTH_SPACE = '\u200b';

/**
 * Slack needs the three entities, and Mattermost reads them too. Mattermost also acts on `@channel` and `[text](url)`.
 * Slack would show a backslash there, so an invisible space breaks them up instead.
 */
const escapeForSlackAndMattermost = (text: string): string =>
  escapeXml(text).replaceAll(/@|\](?=\()/g, `$&${ZERO_WIDTH_SPACE}`);

const escapeForDiscord = (text: string): string => text.replaceAll(/[\\*_~`|[\]<>]/g, '\\$&');

export const buildChatMessage = (text: string, url: string): object => ({
  text: `${escapeForSlackAndMattermost(text)}\n${url}`,
  content: `${escapeForDiscord(text)}\n${url}`,
  // Makes Discord show `@everyone` without notifying anybody.
  allowed_mentions: { parse: [] },
  // For receivers without markup, such as ntfy.
  plain: `${text}\n${url}`,
});
