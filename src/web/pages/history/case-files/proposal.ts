// What a vote's case file says about the proposal.
import type { Subject } from '#history/case-files';
import {
  findVisibleProposal,
  listAttachments,
  listCertifiedRounds,
  protocolStatusView,
  textsView,
  type ProposalRow,
} from '#governance';
import { describeMeasureEffects, noteEmergencyLimit } from '#web/pages/governance/proposals/effect.ts';
import { isStatement } from '#web/pages/governance/proposals/state.ts';
import type { Visit } from '#web/visit.ts';

interface TextTold {
  readonly question?: string;
  /** The hashes of its attachments. Their names are personal texts, and stay out of a file that is passed on. */
  readonly attached: readonly string[];
  /** What it would do, one sentence per effect. */
  readonly effect: readonly string[];
}

/** The text of the latest certified vote, or the present text if there has been none. */
export interface ProposalTold extends TextTold {
  /** Other texts that were voted on before, each with the number of its vote among the file's. */
  readonly earlier: readonly (TextTold & { readonly title: string; readonly vote: number })[];
}

async function describeText(visit: Visit, row: ProposalRow): Promise<TextTold> {
  const texts = await visit.atPosition(row.certificate ? row.since : visit.position).read(textsView);
  return {
    question: row.prose,
    attached: listAttachments(texts, visit, row.key).map(({ hash }) => hash),
    effect: isStatement(row.measure)
      ? [visit.words.caseFiles.file.onlyResolves]
      : [
          ...describeMeasureEffects(visit, row.measure, await visit.read(protocolStatusView), row),
          ...noteEmergencyLimit(visit, row),
        ],
  };
}

export async function describeProposal(visit: Visit, { kind, id }: Subject): Promise<ProposalTold> {
  const governance = await visit.read(protocolStatusView);
  const row = kind === 'vote' ? findVisibleProposal(governance, visit.viewer, id) : undefined;
  if (!row) return { attached: [], effect: [], earlier: [] };
  const rounds = listCertifiedRounds(governance, id);
  const latest = rounds.at(-1) ?? row;
  const earlier = [];
  for (const [index, then] of rounds.entries())
    if (then.textRevision !== latest.textRevision)
      earlier.push({ ...(await describeText(visit, then)), title: then.title, vote: index + 1 });
  return { ...(await describeText(visit, latest)), earlier };
}
