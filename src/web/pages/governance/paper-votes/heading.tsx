// The heading of a subpage, with a link back to its parent.
import type { Subject } from '#web/command-form/form.page.tsx';
import type { Visit } from '#web/visit.ts';

export const SubpageHeading = ({
  visit,
  of,
  title,
}: {
  readonly visit: Visit;
  readonly of: Subject;
  readonly title: string;
}) => (
  <>
    <p class="when">
      <a href={visit.to(of.href)}>{of.title}</a>
    </p>
    <h1>
      <b>{title}</b>
    </h1>
  </>
);
