// A field for backdating an entry. The time is typed in the community's time zone.
import { malformedField } from '#http';
import { instantOf, type Instant } from '#kernel';
import { parseLocalTime } from '../formats.ts';
import type { Visit } from '../visit.ts';
import { Field, type FieldProps } from './form.tsx';
import { PublishedReportsOfField } from './published.tsx';

/** The field `when`, for the time at which material moved. It names the published report that this time falls into. */
export function WhenField({ visit, ...field }: Omit<FieldProps, 'name'> & { readonly required?: boolean }) {
  return (
    <>
      <Field {...field} visit={visit} name="when" type="datetime-local" />
      <PublishedReportsOfField visit={visit} value={visit.refused?.typed.get('when') ?? field.value} />
    </>
  );
}

/** Renders the `when` field, collapsed unless it is required or was filled in. */
export const BackdateField = ({
  visit,
  summary,
  label,
  required = false,
}: {
  readonly visit: Visit;
  readonly summary: string;
  readonly label: string;
  readonly required?: boolean;
}) => (
  <details class="load-earlier" open={required || Boolean(visit.submittedField('when'))}>
    <summary>{summary}</summary>
    <WhenField visit={visit} label={label} value={visit.submittedField('when')} required={required} />
  </details>
);

/** @throws Rejection MalformedRequest */
export function parseTypedTime({ say }: Visit, when: string | undefined): Instant | undefined {
  if (when === undefined) return undefined;
  const ms = parseLocalTime(when, say.timeZone);
  if (ms === undefined) throw malformedField('when', 'when must be a date and time');
  return instantOf(ms);
}
