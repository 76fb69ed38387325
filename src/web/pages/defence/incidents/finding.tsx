// What a page says about an accident or a false alarm: who has agreed, and on a page of the past, how it ended.
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';
import { findingOf, type Finding, type IncidentRow } from '#defence/incidents';

export interface FindingProps {
  readonly visit: Visit;
  readonly row: IncidentRow;
  /** Whether it has reports or notes. Without them, agreeing would change nothing. */
  readonly hasWords: boolean;
  readonly mayAgree: boolean;
  readonly mayReopen: boolean;
}

export function FindingNote({ visit, row, hasWords, mayAgree, mayReopen }: FindingProps) {
  const finding = findingOf(row);
  if (!finding) return null;
  const { finding: words } = visit.words.incidents;
  const path = `/incidents/${row.key}`;
  const agreed = row.agreedBy && words.agreed[finding]({ name: visit.capitalisedName(row.agreedBy) });
  const isAsked = mayAgree && hasWords;
  return (
    <>
      {hasWords && <p class="soft">{agreed ? `${agreed} ${words.whoReads}` : words.waits}</p>}
      {(isAsked || mayReopen) && (
        <p class="acts">
          {isAsked && <ButtonLink href={`${path}/agreement`}>{words.agree[finding]}</ButtonLink>}
          {mayReopen && <a href={`${path}/reopening`}>{words.reopen.title}</a>}
        </p>
      )}
    </>
  );
}

interface LaterProps {
  readonly visit: Visit;
  /** The finding at the moment that is read. */
  readonly was: Finding | undefined;
  /** Today's finding. */
  readonly is: Finding | undefined;
  readonly href: string;
}

export function LaterEnding({ visit, was, is, href }: LaterProps) {
  if (was === is) return null;
  const { later: words } = visit.words.incidents.finding;
  return (
    <p class="later-ending">
      <b>{words[is ?? 'undone']}</b> <a href={href}>{words.today}</a>
    </p>
  );
}
