// Tells an auditor from outside what she can do here, and where to start.
import { officeKey } from '#community';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

export function renderOutsideAudit({ viewer, people, words, say }: Visit) {
  const until = !viewer.member && people.role.get(officeKey('auditor', viewer.person ?? ''))?.until;
  if (!until) return null;
  const { audit } = words.today;
  return (
    <Section title={audit.title({ day: say.end.day(until) })}>
      <p>{audit.text}</p>
      <div class="acts">
        <ButtonLink href="/documentaries">{words.documentaries.title}</ButtonLink>
        <ButtonLink variant="secondary" href="/ledger">
          {words.custody.ledger.books.title}
        </ButtonLink>
      </div>
    </Section>
  );
}
