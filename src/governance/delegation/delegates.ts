// What each delegate carries in a proposal's present vote, from the log alone.
import { cursorRejections, type Inquiry, type Page } from '#runtime';
import { ballotsOf, castOn } from '../voting/counting.ts';
import { votesGiven } from './loads.ts';

export interface Load {
  readonly person: string;
  /** Votes beside the own one. */
  readonly carried: number;
  /** Votes that it was given beyond the cap, which count for nothing; absent where there are none. */
  readonly beyond?: number;
}

export interface LoadsAsked {
  readonly proposal: string;
  /** The one delegate that is asked about. */
  readonly delegate?: string;
  /** Cursor of the page before: its last delegate. */
  readonly after?: string;
  /** How many to a page; default 50. */
  readonly limit?: number;
}

/** Who carries most first. As of the close where the polls have closed, else as of the position that is asked about. */
export const delegates: Inquiry<LoadsAsked, Page<Load>> = {
  name: 'delegates',
  answer(log, { proposal, delegate, after, limit = 50 }) {
    const { pollsClosedAt: upTo = Infinity, ...cast } = castOn(proposal, log);
    const { delegation } = cast.frozen;
    if (!delegation) return { rows: [] };
    const { cap = Infinity } = delegation;
    const given = votesGiven(proposal, delegation, { cast, ballots: ballotsOf(proposal, cast, upTo, log), upTo }, log);
    const loads = [...given].flatMap(([person, number]) =>
      delegate === undefined || person === delegate
        ? [{ person, carried: Math.min(number, cap), ...(number > cap ? { beyond: number - cap } : {}) }]
        : [],
    );
    const ordered = loads.toSorted((a, b) => b.carried - a.carried || (a.person < b.person ? -1 : 1));
    const from = after === undefined ? 0 : ordered.findIndex(({ person }) => person === after) + 1;
    if (after !== undefined && from === 0) throw cursorRejections.InvalidCursor();
    const rows = ordered.slice(from, from + limit);
    const last = rows.at(-1);
    return from + limit < ordered.length && last ? { rows, next: last.person } : { rows };
  },
};
