// When a proposal's words were first written. The service copies some from an earlier proposal.
import type { LoadNow } from '#community';
import type { Fold } from '#kernel';
import { runoffOf, type Measure } from './measure.ts';
import type { ProposalEvent } from './proposal.events.ts';
import { proposalStream } from './proposal.ts';

/** The proposal whose words a corrected copy, a second round or a ratification repeats. */
export const findCopiedProposal = (text: {
  readonly measure: Measure;
  readonly corrects?: string | null;
}): string | undefined =>
  text.corrects ?? (text.measure.kind === 'ratify-emergency' ? text.measure.decision : runoffOf(text.measure)?.of);

interface Origin {
  /** The log position of its first draft. */
  readonly draftedAt?: number;
  /** What any of its revisions copied from. */
  readonly copied: readonly string[];
}

const originFold: Fold<ProposalEvent, Origin> = {
  name: 'proposal-origin',
  initial: { copied: [] },
  evolve(state, { type, data, position }) {
    if (type === 'ProposalDrafted' || type === 'ProposalRevised' || type === 'ProposalRebased') {
      const copied = new Set([...state.copied, findCopiedProposal(data) ?? []].flat());
      return { draftedAt: state.draftedAt ?? position, copied: [...copied] };
    }
    return state;
  },
};

/** Whether a proposal, or one whose words it repeats, was drafted before a log position. */
export function wasBegunBefore(proposal: string, position: number, load: LoadNow): boolean {
  const sources = new Set([proposal]);
  for (const id of sources) {
    const { draftedAt = Infinity, copied } = load(originFold, proposalStream(id));
    if (draftedAt < position) return true;
    for (const one of copied) sources.add(one);
  }
  return false;
}
