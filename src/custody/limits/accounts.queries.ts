// Queries for the remaining quotas, rations and shares, and for reports that are due or filed.
import {
  affiliatesOf,
  clauseKey,
  formerAffiliatesOf,
  rationBalanceOf,
  sumQuotaUsage,
  type Binding,
  type CommunityTables,
  type Fraction,
  type Ration,
  type RationBalance,
  type Taking,
} from '#community';
import {
  compare,
  maySee,
  msOf,
  msOfDuration,
  fractionOfQuantity,
  subtract,
  type Duration,
  type Instant,
  type Quantity,
  type Viewer,
} from '#kernel';
import { readVisiblePage, toPageOptions, type Page, type Read, type ReaderOf, type RequestedPage } from '#runtime';
import type { accountsView } from './accounts.view.ts';
import { takenWhileAffiliated } from './account.ts';
import type { Duty } from './report.ts';
import { computeShareUsage, type TakenAmount } from './yield.ts';
import { MAX_WINDOW } from './account.events.ts';

type T = typeof accountsView.tables;
export type AccountTables = ReaderOf<T>;

export interface QuotaShown {
  readonly protocol: string;
  readonly clause: string;
  readonly party: string;
  readonly quantity: Quantity;
  readonly window: Duration;
  /** The amount taken or reserved by the party and its affiliates in the current window. */
  readonly taken: Quantity;
  readonly left: Quantity;
}

/** The amounts that a party has taken or reserved since the given time. */
function listTakingsSince({ taking }: AccountTables, party: string, since: number): (TakenAmount & Taking)[] {
  const found: (TakenAmount & Taking)[] = [];
  let after: string | undefined;
  do {
    const page = taking.list({ where: { party }, order: 'newest', ...(after === undefined ? {} : { after }) });
    for (const { material, quantity, at, countsAt, countsUntil, step, owned, isCarriedOver } of page.rows) {
      // Rows are sorted by reservation time, and a lot is accepted within a minute of being reserved. So all the
      // remaining rows are too old.
      if (at !== null && !isCarriedOver && msOf(at) + 60_000 < since) return found;
      found.push({
        material,
        step: step ?? undefined,
        quantity,
        ...(at && { at }),
        ...(countsAt && { countsAt }),
        ...(countsUntil && { countsUntil }),
        ...(owned ? { owned } : {}),
      });
    }
    after = page.next;
  } while (after !== undefined);
  return found;
}

/** Lists the quotas in force. Members see them all. Others see those that they can use. */
export function listVisibleQuotas(
  tables: AccountTables,
  community: CommunityTables,
  protocols: readonly Binding[],
  viewer: Viewer,
  at: Instant,
): QuotaShown[] {
  return protocols.flatMap(({ protocol, clauses }) =>
    clauses.flatMap((clause) =>
      (clause.kind === 'untouchable' ? (clause.quotas ?? []) : []).flatMap((quota): QuotaShown[] => {
        const { party, quantity, window } = quota;
        const together = [party, ...affiliatesOf(community, party)];
        if (clause.kind !== 'untouchable' || !maySee(viewer, ['community', ...together.map((one) => ({ party: one }))]))
          return [];
        // What was held before the window can have been bought within it.
        const since = msOf(at) - MAX_WINDOW;
        const former = formerAffiliatesOf(community, party).filter((one) => !together.includes(one.party));
        const takings = [
          ...together.flatMap((one) => listTakingsSince(tables, one, since)),
          ...former.flatMap((one) => takenWhileAffiliated(listTakingsSince(tables, one.party, since), one)),
        ];
        const taken = sumQuotaUsage(quota, clause, takings, at);
        const none = { amount: '0', unit: quantity.unit };
        return [
          {
            protocol,
            clause: clause.id,
            party,
            quantity,
            window,
            taken,
            left: compare(taken, quantity) < 0 ? subtract(quantity, taken) : none,
          },
        ];
      }),
    ),
  );
}

export const readRationBalance = (tables: AccountTables, ration: Ration, member: string, now: Instant): RationBalance =>
  rationBalanceOf(ration, listTakingsSince(tables, member, msOf(now) - msOfDuration(ration.window)), now);

export interface ShareShown {
  readonly protocol: string;
  readonly clause: string;
  /** A PartyId, or the code of a purpose. */
  readonly to: string;
  readonly share: Fraction;
  /** The intake of the clause's materials during its window. */
  readonly yielded: Quantity;
  readonly taken: Quantity;
  /** Rounded down, to the microgram. */
  readonly left: Quantity;
}

/**
 * Lists each recipient's share of the intake under the allocation clauses in force. Members see them all. Others see
 * their own.
 */
export function listVisibleShares(
  tables: AccountTables,
  protocols: readonly Binding[],
  viewer: Viewer,
  at: Instant,
): ShareShown[] {
  return protocols.flatMap(({ protocol, clauses }) =>
    clauses.flatMap((clause) => {
      const row = clause.kind === 'allocation' ? tables.yield.get(clauseKey(protocol, clause.id)) : undefined;
      if (clause.kind !== 'allocation' || !row) return [];
      const { revision: since, from, days } = row;
      return clause.shares
        .filter(({ to }) => maySee(viewer, ['community', { party: to }]))
        .map(({ to, share }): ShareShown => {
          const takings = listTakingsSince(tables, to, msOf(at) - msOfDuration({ days: clause.days }));
          const { yielded, taken } = computeShareUsage({ protocol, clause, since, from }, { since, days }, takings, at);
          const whole = fractionOfQuantity(yielded, share);
          return {
            protocol,
            clause: clause.id,
            to,
            share,
            yielded,
            taken,
            left: compare(taken, whole) < 0 ? subtract(whole, taken) : { amount: '0', unit: 'KGM' },
          };
        });
    }),
  );
}

export type DutyRow = Read<T['duty']['columns']>;
export type ReportRow = Read<T['report']['columns']>;

/** Lists the outstanding reports, earliest deadline first. Members see them all. Others see their own. */
export function listDueReports(tables: AccountTables, viewer: Viewer, limit: number): readonly DutyRow[] {
  if (maySee(viewer, ['community'])) return tables.duty.first('due', undefined, limit);
  const own = [...viewer.parties, ...(viewer.person === undefined ? [] : [viewer.person])].flatMap((party) =>
    outstandingReportsOf(tables, party, limit),
  );
  return own.toSorted((a, b) => (a.due < b.due ? -1 : 1)).slice(0, limit);
}

/** Up to `limit` reports that a party still has to file. */
export const outstandingReportsOf = ({ duty }: AccountTables, party: string, limit: number): readonly DutyRow[] =>
  duty.list({ where: { party }, limit }).rows;

/** Lists filed reports, newest first, optionally by party or clause. */
export function listFiledReports(
  { report }: AccountTables,
  viewer: Viewer,
  { party, protocol, clause, ...page }: RequestedPage & { readonly [K in keyof Duty]?: string | undefined },
): Page<ReportRow> {
  const list =
    party !== undefined
      ? { where: { party } }
      : protocol !== undefined && clause !== undefined
        ? { where: { protocol, clause } }
        : {};
  return readVisiblePage(
    viewer,
    (row) => ['community', { party: row.party }],
    (later) => {
      const { rows, ...rest } = report.list({ ...list, order: 'newest', ...toPageOptions(page, later) });
      return {
        ...rest,
        rows: rows.filter(
          (row) => (protocol ?? row.protocol) === row.protocol && (clause ?? row.clause) === row.clause,
        ),
      };
    },
  );
}
