// Decides what an error may repeat of the command line. Errors end up in logs and bug reports, and a slip can put a
// secret anywhere.
import { OPTIONS } from './options.ts';

/** Credentials in a URL, a setting such as `secret=…`, the lines of a key, or a word as long as a token. */
const LOOKS_SECRET = /[@#=\n]|[\w+-]{20}/;

/** The last is for commands that call a running service. */
const SECRET_FLAGS = [...Object.values(OPTIONS).flatMap(({ flag, secret }) => (secret ? `--${flag}` : [])), '--token'];

export const quoteValue = (value: string): string => (LOOKS_SECRET.test(value) ? '…' : value);

/** The name of an unknown flag, without a value that has run into it. */
export function quoteFlag(typed: string): string {
  const runsOn = (flag: string) => typed.startsWith(flag) && !/^(-[a-z]+)+$/.test(typed.slice(flag.length));
  const name = SECRET_FLAGS.find(runsOn) ?? /^(--[A-Za-z_-]*|-.?)/.exec(typed)?.[0] ?? '';
  return name === typed ? name : `${name}…`;
}

/** For a message that may name a URL, also one that was given in place of a file. */
export const hideCredentials = (message: string): string => message.replace(/(:\/+)\S*@/g, '$1…@');

/** Commander's errors quote whatever it did not expect. */
export const cleanUsageError = (message: string): string =>
  message
    .replace(/(?<=unknown option ').*(?=')/s, quoteFlag)
    .replace(/(?<=unknown command ').*(?=')|(?<=(?:argument|value) ').*(?=' is invalid)/s, quoteValue)
    .replace(/(?<=but got \d+):.*/s, '.\n');
