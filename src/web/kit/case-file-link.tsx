import type { FileKind } from '#history/case-files';
import type { Visit } from '../visit.ts';

interface Props {
  readonly visit: Visit;
  readonly kind: FileKind;
  /** The id of the proposal, lot, transfer, attempt, case or session. A vote's file covers all its rounds and disputes. */
  readonly id: string;
}

/** Leads to the page that says what the subject's case file holds, and offers it. Put it in a `More`. */
export const CaseFileLink = ({ visit, kind, id }: Props) => (
  <a class="no-print" href={visit.to(`/case-files/${kind}/${id}/about`)}>
    {visit.words.caseFiles.link.title}
  </a>
);
