import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { Report } from './report.ts';

interface Props {
  readonly visit: Visit;
  readonly report: Report;
}

export function CaseFileOutcome({ visit, report }: Props) {
  return (
    <Section title={visit.words.caseFiles.headings.outcome}>
      {report.outcome.map((line) => (
        <p>{line}</p>
      ))}
    </Section>
  );
}

/**
 * Lists what a case file proves, what the service only asserts, and what the file does not show.
 * The first heading is a prop: the verify page says "checked", but the file itself can only say "can be checked".
 */
export function ProofLists({ visit, report, checked }: Props & { readonly checked: string }) {
  const { word, notShown } = visit.words.caseFiles.headings;
  const lists = [
    [checked, report.checked],
    [word, report.word],
    [notShown, report.notShown],
  ] as const;
  return (
    <>
      {lists.map(([heading, lines]) => (
        <Section class="proven" title={heading}>
          <ul>
            {lines.map((line) => (
              <li>{line}</li>
            ))}
          </ul>
        </Section>
      ))}
    </>
  );
}
