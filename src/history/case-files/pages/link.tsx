import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  readonly kind: 'vote' | 'lot' | 'handover' | 'refusal' | 'case';
  /** Of the proposal, lot, transfer, attempt or case. A vote's file covers all its rounds and disputes. */
  readonly id: string;
}

/** Offers the case file of what a page is about, and warns before it is taken away. */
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
