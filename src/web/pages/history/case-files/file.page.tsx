// The readable page of a case file, meant for a mediator. It is self-contained: no scripts or external resources.
import type { Recorded } from '#kernel';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { EntryTable } from './entries.tsx';
import { EvidenceSection } from './evidence.tsx';
import type { Enclosure } from './exhibits.ts';
import { capitalise } from './names.ts';
import { listPeopleInvolved } from './people.ts';
import type { ProposalTold } from './proposal.ts';
import { CaseFileAccount, ProofLists } from './proven.tsx';
import type { Report } from './report.ts';

const POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:";

const STYLE = `
body { max-width: 44rem; margin: 0 auto; padding: 2rem 1rem; font: 1rem/1.5 system-ui, sans-serif; color: #1c1b19; background: #fff; overflow-wrap: break-word }
header { border-bottom: 2px solid; padding-bottom: 0.5rem }
h1 { font: 700 1.75rem/1.2 Georgia, serif; margin: 0.25rem 0 }
h2 { font: 700 1.2rem/1.3 Georgia, serif; margin: 2rem 0 0.5rem; break-after: avoid }
summary { margin-top: 2rem; font-weight: 700; cursor: pointer }
p, ul, blockquote { margin: 0.5rem 0 }
blockquote { border-left: 3px solid #bbb; padding-left: 0.75rem; white-space: pre-line }
table { width: 100%; border-collapse: collapse }
th, td { text-align: left; vertical-align: top; padding: 0.3rem 0.75rem 0.3rem 0 }
th { padding-top: 1rem; border-bottom: 1px solid #bbb }
tr { break-inside: avoid }
td.soft { width: 1%; white-space: nowrap }
.soft { color: #57534e; font-size: 0.875rem }
figure { margin: 1rem 0 1.5rem; break-inside: avoid }
img { display: block; margin-top: 0.5rem; max-width: 100%; max-height: 40rem }
code { overflow-wrap: anywhere }
@media print { body { max-width: none; padding: 0; font-size: 11pt } details:not([open]) { display: none } }
`;

interface PeopleProps {
  readonly visit: Visit;
  readonly entries: readonly Recorded[];
  readonly hasNames: boolean;
}

function PeopleInvolvedSection({ visit, entries, hasNames }: PeopleProps) {
  const { file: words } = visit.words.caseFiles;
  const people = listPeopleInvolved(entries);
  if (people.length === 0) return null;
  return (
    <Section title={words.people}>
      <ul>
        {people.map(([person, parts]) => (
          <li>
            <b>{capitalise(visit.name(person))}</b>: {parts.map((part) => words.parts[part]).join('; ')}
          </li>
        ))}
      </ul>
      {!hasNames && <p class="soft">{words.sameLetters}</p>}
    </Section>
  );
}

interface Props extends ProposalTold {
  readonly visit: Visit;
  readonly story: EntryTable;
  readonly support: EntryTable;
  readonly report: Report;
  readonly hasNames: boolean;
  readonly enclosures: readonly Enclosure[];
}

/**
 * Removes the optional end tags of `body` and `html`, because the file's data and signature are appended after the
 * page.
 */
export const withoutEndTags = (html: string): string => html.replace(/<\/body><\/html>$/, '');

export function CaseFileDocument({
  visit,
  story,
  support,
  report,
  question,
  attached,
  effect,
  earlier,
  hasNames,
  enclosures,
}: Props) {
  const { file: words, headings } = visit.words.caseFiles;
  const community = visit.community?.name ?? '';
  const quote = (prose: string | undefined, hashes: readonly string[]) => (
    <>
      <blockquote>{prose}</blockquote>
      {hashes.map((hash) => (
        <p class="soft">
          {words.attachment} <code>{hash}</code>
        </p>
      ))}
    </>
  );
  const paragraphs = (sentences: readonly string[]) => sentences.map((sentence) => <p>{capitalise(sentence)}</p>);
  return (
    <html lang={visit.say.language}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta http-equiv="Content-Security-Policy" content={POLICY} />
        <title>{`${words.from({ community })}: ${report.title}`}</title>
        <style>{STYLE}</style>
      </head>
      <body>
        <header>
          <p class="soft">{words.from({ community })}</p>
          <h1>{report.title}</h1>
          <p class="soft">{report.asOf}</p>
        </header>
        <CaseFileAccount report={report} />
        <EvidenceSection visit={visit} enclosures={enclosures} />
        {question && <Section title={words.question}>{quote(question, attached)}</Section>}
        {effect.length > 0 && <Section title={words.effect}>{paragraphs(effect)}</Section>}
        {earlier.map(({ vote, title, ...text }) => (
          <Section title={words.earlierText({ vote, title })}>
            {quote(text.question, text.attached)}
            {paragraphs(text.effect)}
          </Section>
        ))}
        <PeopleInvolvedSection visit={visit} entries={story.entries} hasNames={hasNames} />
        <Section title={words.history}>
          <p class="soft">{words.howToRead({ zone: visit.say.timeZone })}</p>
          {story.table}
        </Section>
        <ProofLists visit={visit} report={report} checked={headings.checkable} />
        <Section title={words.howToCheck}>
          <p>{words.getKey({ community })}</p>
          <p>{words.check}</p>
          <p>
            <code>biolithic verify file FILE --key KEY</code>
          </p>
          <p>{words.keep}</p>
        </Section>
        {support.entries.length > 0 && (
          <details>
            <summary>{words.support({ number: visit.say.number(support.entries.length) })}</summary>
            {support.table}
          </details>
        )}
      </body>
    </html>
  );
}
