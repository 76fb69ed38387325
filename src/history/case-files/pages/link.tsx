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
    <section class="no-print">
      <h2>{words.title}</h2>
      <p class="soft">
        {words.purpose} {kind === 'vote' && visit.viewer.member && `${words.ballots} `}
        {words.warning}
      </p>
      <p class="acts">
        <a class="btn line" href={visit.to(`/case-files/${kind}/${id}`)}>
          {words.download}
        </a>
        <a href="/verify">{words.check}</a>
      </p>
    </section>
  );
}
