// Decides on recording a payday, and on striking out the latest.
import { holdsRole, type Membership } from '#community';
import { accept, decider, ignoreUnknown, refuse, type Act, type Day, type Fold } from '#kernel';
import { MAX_APPEND_BYTES } from '#event-log';
import { EDITION } from './editions.ts';
import { findObstacle, type NextPayday } from './next-payday.ts';
import type { IssueStatements, OpenPaydays, RecordPayday, StrikeOutPayday } from './payday.commands.ts';
import type { MemberPaid, PaydayEvent, PaydayTerms, Statement } from './payday.events.ts';
import { paydayRejections as rejections } from './rejections.ts';

export interface Paydays {
  /** The ids of those that are not struck out, oldest first. */
  readonly standing: readonly string[];
  /** The log position at which the last one was recorded or struck out. */
  readonly changedAt: number;
}

export const paydaysFold: Fold<PaydayEvent, Paydays> = {
  name: 'paydays',
  initial: { standing: [], changedAt: 0 },
  evolve(state, { type, data, position: changedAt }) {
    if (type === 'PaydayRecorded') return { standing: [...state.standing, data.payday], changedAt };
    if (type === 'PaydayStruckOut') return { standing: state.standing.filter((id) => id !== data.payday), changedAt };
    return type === 'MemberPaid' ? state : ignoreUnknown(state, type);
  },
};

/** Null unless it was recorded and stands. */
export type Payday = { readonly terms: PaydayTerms; readonly issued: number } | null;

export interface KeeperContext extends Act {
  readonly membership: Membership;
  readonly paydays: Paydays;
}

/** Why the sender cannot record a payday that was worked out at this position. Working one out is slow, so ask first. */
export function checkRecording(until: number, head: number, { membership, paydays }: Omit<KeeperContext, keyof Act>) {
  if (!holdsRole(membership, 'keeper')) return rejections.MayNotRecordPayday();
  return until < paydays.changedAt || until > head ? rejections.PaydayOutdated() : undefined;
}

/** Room for an event's metadata and the log's own overhead. */
const BYTES_PER_EVENT = 700;
const sizeOf = (data: object): number => BYTES_PER_EVENT + Buffer.byteLength(JSON.stringify(data));

/** As many statements as fit into one append. */
function issue(payday: string, statements: readonly Statement[], used = 0): MemberPaid[] {
  let room = MAX_APPEND_BYTES - 10 * BYTES_PER_EVENT - used;
  const fitting = statements.filter((statement) => (room -= sizeOf(statement)) >= 0);
  return fitting.map((statement, index) => ({
    type: 'MemberPaid',
    data: { payday, ...statement, left: statements.length - index - 1 },
  }));
}

const paydayFold: Fold<PaydayEvent, Payday> = {
  name: 'payday',
  initial: null,
  evolve(state, { type, data }) {
    if (type === 'PaydayRecorded') return { terms: data.terms, issued: 0 };
    if (type === 'MemberPaid') return state && { ...state, issued: state.issued + 1 };
    return type === 'PaydayStruckOut' ? null : ignoreUnknown(state, type);
  },
};

export const recordingDecider = decider<PaydayEvent, Payday>()({
  ...paydayFold,
  decide: {
    RecordPayday(_: RecordPayday, _state, { next, newId }: Act & { readonly next: NextPayday }) {
      const obstacle = findObstacle(next);
      if (obstacle) return refuse(obstacle);
      const { statements, ...rest } = next;
      const data = { payday: newId(), ...rest, statements: statements.length };
      return accept<PaydayEvent>({ type: 'PaydayRecorded', data }, ...issue(data.payday, statements, sizeOf(data)));
    },
  },
});

export const statementsDecider = decider<PaydayEvent, Payday>()({
  ...paydayFold,
  decide: {
    IssueStatements: ({ payday }: IssueStatements, state, { statements }: Act & Pick<NextPayday, 'statements'>) =>
      accept<PaydayEvent>(...issue(payday, statements.slice(state?.issued))),
  },
});

export const openingDecider = decider<PaydayEvent, Payday>()({
  ...paydayFold,
  decide: {
    OpenPaydays({ paidUntil, method }: OpenPaydays, _state, context: KeeperContext & { until: number; today: Day }) {
      if (!holdsRole(context.membership, 'keeper')) return refuse(rejections.MayNotRecordPayday());
      if (context.paydays.standing.length > 0) return refuse(rejections.PaydaysHaveBegun());
      if (paidUntil > context.today) return refuse(rejections.PaidUntilFuture());
      const terms = { edition: EDITION, until: context.until, day: paidUntil, paidUntil, method, costs: [] };
      const data = { payday: context.newId(), terms, totals: [], debts: [], statements: 0 };
      return accept<PaydayEvent>({ type: 'PaydayRecorded', data });
    },
  },
});

export const strikingOutDecider = decider<PaydayEvent, Payday>()({
  ...paydayFold,
  decide: {
    StrikeOutPayday({ payday }: StrikeOutPayday, _state, { membership, paydays }: KeeperContext) {
      if (!holdsRole(membership, 'keeper')) return refuse(rejections.MayNotRecordPayday());
      if (paydays.standing.at(-1) !== payday) return refuse(rejections.PaydayNotLatest());
      return accept<PaydayEvent>({ type: 'PaydayStruckOut', data: { payday } });
    },
  },
});
