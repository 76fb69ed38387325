// Tells the members, and the person's old devices, that somebody is being let back in, while it can still be stopped.
import {
  announcementOf,
  listAnnouncedRelinkings,
  mayStopOwnRelinking,
  relinkingOf,
  type AnnouncedRelinking,
} from '#community';
import { ActionButton } from '#web/kit/action-button.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

const MAX_ROWS = 200;

const describeWhoAndWhen = (visit: Visit, { vouchedBy, effectiveAt }: AnnouncedRelinking) => ({
  names: visit.say.list(vouchedBy.map((one) => visit.name(one))),
  when: visit.formatDayAndTime(effectiveAt),
});

/** Undefined unless the reader's own sign-in is about to be replaced. */
export function renderOwnRelinking(visit: Visit, action?: string) {
  const own = visit.viewer.person === undefined ? null : relinkingOf(visit.people, visit.viewer.person);
  const announced = own && announcementOf(own);
  if (!announced) return undefined;
  const { mine } = visit.words.joining;
  const { person } = announced;
  return (
    <Section class="yours" title={mine.relinked}>
      <p>{mine.relinkedFrom(describeWhoAndWhen(visit, announced))}</p>
      {mayStopOwnRelinking(visit.people, person) ? (
        <ActionButton action={action ?? `/persons/${person}/relinking/end`} values={{ person }} wide>
          {mine.notMe}
        </ActionButton>
      ) : (
        <p>{mine.askToStop}</p>
      )}
    </Section>
  );
}

function Announcement({ visit, of }: { readonly visit: Visit; readonly of: AnnouncedRelinking }) {
  const { announced: words, stop, stopFor } = visit.words.standing.relinking;
  const name = visit.name(of.person);
  const mayStop = visit.viewer.roles.includes('steward');
  return (
    <Section title={words.title({ name })}>
      <p>{words.vouched({ name, ...describeWhoAndWhen(visit, of) })}</p>
      <p>{mayStop ? words.yours : words.tell({ name })}</p>
      {mayStop && (
        <ActionButton action={`/persons/${of.person}/relinking/end`} variant="link" aria-label={stopFor({ name })}>
          {stop}
        </ActionButton>
      )}
    </Section>
  );
}

/** One card for each other person who is being let back in. */
export const renderAnnouncedRelinkings = (visit: Visit) =>
  listAnnouncedRelinkings(visit.people, visit.viewer, MAX_ROWS).map((of) => <Announcement visit={visit} of={of} />);
