// Finds the label for an event in a person's activity list.
import type { Words } from '#web/words';

type Names = Readonly<Record<string, string>>;

/** Searches every group of texts that has `acts`. Returns undefined for an event that is only one part of an action. */
export function actName(words: Words, type: string): string | undefined {
  const parts: readonly object[] = [words.joining.mine, ...Object.values(words), ...Object.values(words.custody)];
  const lists = parts.flatMap((part) => ('acts' in part ? [part.acts as Names] : []));
  return lists.find((names) => type in names)?.[type];
}
