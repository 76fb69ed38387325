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

/** The three lists. `checked` is the heading of the first, since a file cannot say that it has been checked. */
export function Proven({ visit, report, checked }: Props & { readonly checked: string }) {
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
