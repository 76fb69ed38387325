import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { Report } from './report.ts';

interface Props {
  readonly visit: Visit;
  readonly report: Report;
}

export function Outcome({ visit, report }: Props) {
  return (
    <Section title={visit.words.caseFiles.headings.outcome}>
      {report.outcome.map((line) => (
        <p>{line}</p>
      ))}
    </Section>
  );
}

/**
 * Lists what is proven, what the service only asserts, and what the file does not show. The first heading is a prop,
 * since a file cannot claim to have been checked.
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
