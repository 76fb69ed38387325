// What a vote's case file says about the proposal.
import type { Subject } from '../index.ts';
import { findVisibleProposal, listAttachments, protocolStatusView, textsView } from '#governance';
import { describeMeasureEffects } from '#governance/proposals/pages/effect.ts';
import { isStatement } from '#governance/proposals/pages/state.ts';
import type { Visit } from '#web/visit.ts';

export interface ProposalTold {
  /** Its text. */
  readonly question?: string;
  /** The hashes of its attachments. Their names are personal texts, and stay out of a file that is passed on. */
  readonly attached: readonly string[];
  /** What it would do, one sentence per effect. */
  readonly effect: readonly string[];
}

export async function describeProposal(visit: Visit, { kind, id }: Subject): Promise<ProposalTold> {
  const governance = await visit.read(protocolStatusView);
  const row = kind === 'vote' ? findVisibleProposal(governance, visit.viewer, id) : undefined;
  if (!row) return { attached: [], effect: [] };
  return {
    question: row.prose,
    attached: listAttachments(await visit.read(textsView), visit, id).map(({ hash }) => hash),
    effect: isStatement(row.measure)
      ? [visit.words.caseFiles.file.onlyResolves]
      : describeMeasureEffects(visit, row.measure, governance),
  };
}
