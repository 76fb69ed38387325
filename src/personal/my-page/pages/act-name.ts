// What an event is called in the list of what somebody did.
import type { Words } from '#web/words';

type Names = Readonly<Record<string, string>>;

/** Any part of the words can have `acts`. undefined for an event that is only part of an act. */
export function actName(words: Words, type: string): string | undefined {
  const parts: readonly object[] = [words.joining.mine, ...Object.values(words), ...Object.values(words.custody)];
  const lists = parts.flatMap((part) => ('acts' in part ? [part.acts as Names] : []));
  return lists.find((names) => type in names)?.[type];
}
