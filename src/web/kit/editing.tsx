// A form that edits something remembers what it was opened over, so that it cannot overwrite a change nobody has seen.
import { hash } from 'node:crypto';
import type { ComponentChildren } from 'preact';
import { OPENED_OVER } from '#http';
import type { Visit } from '../visit.ts';
import { Written } from './written.tsx';

const fingerprintOf = (saved: unknown): string => hash('sha256', JSON.stringify(saved ?? null)).slice(0, 24);

/** Whether the form that was sent had been opened over something other than what is saved now. */
export function isOutdated(visit: Visit, saved: unknown): boolean {
  const opened = visit.sent(OPENED_OVER);
  return opened !== undefined && opened !== fingerprintOf(saved);
}

interface Props {
  readonly visit: Visit;
  /** What the form edits, as it is saved now. Its route gives the same value to `Forms.edit`. */
  readonly saved: unknown;
  /** On a page with several forms, whether this is the one that came back. */
  readonly cameBack?: boolean;
  /** The saved version in words. Shown only if it has changed. */
  readonly children: ComponentChildren;
}

/** Goes inside the form, above its fields. */
export function Editing({ visit, saved, cameBack = true, children }: Props) {
  const { meanwhile } = visit.words.form;
  const hasChanged = cameBack && isOutdated(visit, saved);
  // Only somebody who was stopped because of the change may save over it.
  const isCurrent = !hasChanged || visit.refused?.rejection.name === 'StreamChanged';
  return (
    <>
      <input type="hidden" name={OPENED_OVER} value={isCurrent ? fingerprintOf(saved) : visit.sent(OPENED_OVER)} />
      {hasChanged && (
        <section class="meanwhile">
          <h2>{meanwhile.title}</h2>
          {children}
          <p class="soft">{meanwhile.next}</p>
        </section>
      )}
    </>
  );
}

/** One saved value, under the label of its field. */
export function Saved({ label, text }: { readonly label: string; readonly text: string | undefined }) {
  return (
    <>
      <h3>{label}</h3>
      <Written>{text || '–'}</Written>
    </>
  );
}
