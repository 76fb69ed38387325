// Says what a case file holds and that it cannot be recalled, and offers it for download.
import { MAX_FILE_BYTES, type Subject } from '#history/case-files';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { formatFileSize } from '#web/kit/file.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  readonly subject: Subject;
  readonly title: string;
  readonly hasBallots: boolean;
  readonly hasPrices: boolean;
  /** Whether the reader may open any of the evidence. */
  readonly hasEvidence: boolean;
  readonly isDisputed: boolean;
  /** Whether the reader may include names and statements. */
  readonly mayDisclose: boolean;
}

export function CaseFileOfferPage({
  visit,
  subject,
  title,
  hasBallots,
  hasPrices,
  hasEvidence,
  isDisputed,
  mayDisclose,
}: Props) {
  const { link: words } = visit.words.caseFiles;
  const path = `/case-files/${subject.kind}/${subject.id}`;
  return (
    <div class="slim">
      <Headline detail={words.purpose}>
        <b>{words.title}</b>
      </Headline>
      <Section title={title}>
        <p>
          {mayDisclose ? words[subject.kind === 'meeting' ? 'ofMeeting' : 'mayInclude'] : words.anonymous}{' '}
          {!mayDisclose && isDisputed && words.partiesOnly}{' '}
          {hasBallots && (mayDisclose ? words.namedBallots : words.ballots)}
          {hasPrices && <b>{words.prices}</b>}
        </p>
        {mayDisclose && hasEvidence && <p>{words.evidence({ size: formatFileSize(visit, MAX_FILE_BYTES) })}</p>}
        <p class="consequence">{words.warning}</p>
        <p class="acts">
          {mayDisclose && (
            <ButtonLink href={visit.to(`${path}?with=names`)}>
              {hasEvidence ? words.withEvidence : words.withNames}
            </ButtonLink>
          )}
          <ButtonLink variant={mayDisclose ? 'secondary' : 'primary'} href={visit.to(path)}>
            {mayDisclose ? words.withoutNames : words.download}
          </ButtonLink>
        </p>
      </Section>
      <p>
        <a href="/verify">{words.check}</a>
      </p>
    </div>
  );
}
