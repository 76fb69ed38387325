// Computes from the log how many votes each delegate carries in a proposal's current vote.
import { slicePage, type Inquiry, type Page } from '#runtime';
import { readBallots, readCurrentVote } from './counting.ts';
import { uncappedVotesByDelegate } from '../delegation/loads.ts';

export interface DelegateLoad {
  readonly person: string;
  /** The number of delegated votes that this delegate casts, not counting their own vote. */
  readonly carried: number;
  /** Delegated votes above the cap, which do not count. Omitted if there are none. */
  readonly beyond?: number;
}

export interface DelegateLoadQuery {
  readonly proposal: string;
  /** Limits the result to this delegate. */
  readonly delegate?: string;
  /** The cursor: the last delegate on the previous page. */
  readonly after?: string;
  /** The page size. Defaults to 50. */
  readonly limit?: number;
}

/**
 * Lists a vote's delegates, those with the most votes first. Counts as of the close of the polls, or as of the
 * requested log position if the polls are still open.
 */
export const delegateLoadsInquiry: Inquiry<DelegateLoadQuery, Page<DelegateLoad>> = {
  name: 'delegates',
  answer(log, { proposal, delegate, after, limit = 50 }) {
    const { pollsClosedAt: upTo = Infinity, ...cast } = readCurrentVote(proposal, log);
    const { delegation } = cast.frozen;
    if (!delegation) return { rows: [] };
    const { cap = Infinity } = delegation;
    const given = uncappedVotesByDelegate(
      proposal,
      delegation,
      { cast, ballots: readBallots(proposal, cast, upTo, log), upTo },
      log,
    );
    const loads = [...given].flatMap(([person, number]) =>
      delegate === undefined || person === delegate
        ? [{ person, carried: Math.min(number, cap), ...(number > cap ? { beyond: number - cap } : {}) }]
        : [],
    );
    const ordered = loads.toSorted((a, b) => b.carried - a.carried || (a.person < b.person ? -1 : 1));
    return slicePage(ordered, ({ person }) => person, { after, limit });
  },
};
