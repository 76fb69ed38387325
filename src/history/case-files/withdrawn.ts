// A case file gets passed on, so it has no words that have been withdrawn or corrected, whoever downloads it.
import type { EventCatalogue } from '#kernel';
import { redactEvent, type Folds } from '#runtime';
import type { Selection } from './choose.ts';
import { deriveFindings } from './findings.ts';
import type { Subject } from './subject.ts';

/** An entry cannot be proven in part, so the file only states what is left of one that has such words. */
export function cutWithdrawnWords(
  catalogue: EventCatalogue,
  folds: Folds,
  subject: Subject,
  selection: Selection,
): Selection {
  const redacted = selection.entries.flatMap((entry) => {
    const rest = redactEvent(catalogue, folds, entry);
    return rest === entry ? [] : { ...rest, ...catalogue.encode(rest) };
  });
  if (redacted.length === 0) return selection;
  const positions = new Set(redacted.map(({ position }) => position));
  const entries = selection.entries.filter(({ position }) => !positions.has(position));
  const story = selection.story.filter((position) => !positions.has(position));
  const stated = { ...selection.stated, cut: [...(selection.stated.cut ?? []), ...redacted] };
  const hidden = selection.hidden + selection.story.length - story.length;
  return { entries, story, hidden, stated, findings: deriveFindings(catalogue, entries, subject, stated) };
}
