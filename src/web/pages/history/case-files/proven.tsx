import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { Report } from './report.ts';

interface Props {
  readonly visit: Visit;
  readonly report: Report;
}

export const CaseFileAccount = ({ report }: Pick<Props, 'report'>) => (
  <>
    {report.account.map(({ heading, paragraphs }) => (
      <Section class="account" title={heading}>
        {paragraphs.map((one) =>
          typeof one === 'string' ? <p>{one}</p> : <blockquote dir="auto">{one.quote}</blockquote>,
        )}
      </Section>
    ))}
  </>
);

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
