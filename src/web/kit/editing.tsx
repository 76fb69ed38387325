// Edit forms carry a fingerprint of the values they were opened with, so that they cannot overwrite an unseen change.
import { hash } from 'node:crypto';
import type { ComponentChildren } from 'preact';
import { OPENED_OVER } from '#http';
import { Section } from './section.tsx';
import type { Visit } from '../visit.ts';
import { UserText } from './written.tsx';

const fingerprintOf = (saved: unknown): string => hash('sha256', JSON.stringify(saved ?? null)).slice(0, 24);

/** Whether the saved values have changed since the submitted form was opened. */
export function isOutdated(visit: Visit, saved: unknown): boolean {
  const opened = visit.submittedField(OPENED_OVER);
  return opened !== undefined && opened !== fingerprintOf(saved);
}

interface Props {
  readonly visit: Visit;
  /** The currently saved values that the form edits. The form's route must pass the same value to `Forms.edit`. */
  readonly saved: unknown;
  /** On a page with several forms, whether this is the one that was submitted and rejected. */
  readonly cameBack?: boolean;
  /** A readable rendering of the saved version. Shown only if it has changed. */
  readonly children: ComponentChildren;
}

/** Warns about a concurrent change. Place it inside the form, above the fields. */
export function ConcurrentEditGuard({ visit, saved, cameBack = true, children }: Props) {
  const { meanwhile } = visit.words.form;
  const hasChanged = cameBack && isOutdated(visit, saved);
  // Update the fingerprint, which lets the user overwrite somebody else's change, only after the form has been rejected
  // once because of that change.
  const isCurrent = !hasChanged || visit.refused?.rejection.name === 'StreamChanged';
  return (
    <>
      <input
        type="hidden"
        name={OPENED_OVER}
        value={isCurrent ? fingerprintOf(saved) : visit.submittedField(OPENED_OVER)}
      />
      {hasChanged && (
        <Section class="meanwhile" title={meanwhile.title}>
          {children}
          <p class="soft">{meanwhile.next}</p>
        </Section>
      )}
    </>
  );
}

/** One saved value, under the label of its field. */
export function SavedValue({ label, text }: { readonly label: string; readonly text: string | undefined }) {
  return (
    <>
      <h3>{label}</h3>
      <UserText>{text || '–'}</UserText>
    </>
  );
}
