import type { Visit } from '#web/visit.ts';
import type { Report } from './report.ts';

interface Props {
  readonly visit: Visit;
  readonly report: Report;
}

export function Outcome({ visit, report }: Props) {
  return (
    <section>
      <h2>{visit.words.caseFiles.headings.outcome}</h2>
      {report.outcome.map((line) => (
        <p>{line}</p>
      ))}
    </section>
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
        <section class="proven">
          <h2>{heading}</h2>
          <ul>
            {lines.map((line) => (
              <li>{line}</li>
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}
