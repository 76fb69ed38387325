// Shows the evidence in a copy with names. Each file is part of the page, so the signature covers it.
import { downloadHeaders, extensionOf } from '#community';
import { formatFileSize } from '#web/kit/file.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { Enclosure } from './exhibits.ts';

interface Props {
  readonly visit: Visit;
  readonly enclosure: Enclosure;
  readonly number: number;
}

function EnclosedFile({ visit, enclosure: { hash, content, cleaned, leftOut }, number }: Props) {
  const words = visit.words.caseFiles.evidence;
  if (!content) return <p>{leftOut && words.leftOut[leftOut]({ number })}</p>;
  // The bytes are filled in as the file is sent.
  const url = `data:${downloadHeaders(hash, content.type).type};base64,`;
  if (cleaned !== undefined) return <img src={url} alt={visit.words.defence.picture({ number })} />;
  const name = `evidence-${number}.${extensionOf(content.type)}`;
  return (
    <p>
      <a href={url} download={name}>
        {words.save({ name, size: formatFileSize(visit, content.bytes.length) })}
      </a>
    </p>
  );
}

function Figure(props: Props) {
  const { visit, enclosure, number } = props;
  const { entry, hash, cleaned } = enclosure;
  const words = visit.words.caseFiles.evidence;
  return (
    <figure>
      <figcaption>
        {words.caption({
          number,
          who: visit.name(entry.actor),
          day: visit.say.full(entry.time),
          entry: entry.position,
        })}
      </figcaption>
      <EnclosedFile {...props} />
      <p class="soft">
        {words.original} <code>{hash}</code>
        {cleaned !== undefined && (
          <>
            <br />
            {words.cleaned} <code>{cleaned}</code>
          </>
        )}
      </p>
    </figure>
  );
}

export const EvidenceSection = ({
  visit,
  enclosures,
}: Pick<Props, 'visit'> & { readonly enclosures: readonly Enclosure[] }) =>
  enclosures.length === 0 ? null : (
    <Section title={visit.words.caseFiles.evidence.title}>
      {enclosures.map((enclosure, index) => (
        <Figure visit={visit} enclosure={enclosure} number={index + 1} />
      ))}
    </Section>
  );
