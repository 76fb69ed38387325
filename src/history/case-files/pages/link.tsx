import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  readonly kind: 'vote' | 'lot' | 'handover' | 'refusal' | 'case';
  /** The id of the proposal, lot, transfer, attempt or case. A vote's file covers all its rounds and disputes. */
  readonly id: string;
}

/** A download link for the case file of the page's subject, with a warning about passing the file on. */
export function CaseFileLink({ visit, kind, id }: Props) {
  const words = visit.words.caseFiles.link;
  return (
    <Section class="no-print" title={words.title}>
      <p class="soft">
        {words.purpose} {kind === 'vote' && visit.viewer.member && `${words.ballots} `}
        {words.warning}
      </p>
      <p class="acts">
        <ButtonLink variant="secondary" href={visit.to(`/case-files/${kind}/${id}`)}>
          {words.download}
        </ButtonLink>
        <a href="/verify">{words.check}</a>
      </p>
    </Section>
  );
}
