// Lists the materials that no protocol or barrier forbids an outside party to request. Quotas and overdue duties are
// not checked here, only when the party makes a request.
import { evaluate, stops, type Barrier, type BarrierScope, type Binding, type Clause, type Transit } from '#community';
import type { GovernanceTables, mandatesView, SuspendedClause } from '#governance';
import type { Instant } from '#kernel';
import type { ReaderOf } from '#runtime';

/** The most protocols and barriers to read. A community never has this many. */
const MOST = 500;

const bindingsIn = ({ protocol }: Pick<GovernanceTables, 'protocol'>, now: Instant): Binding[] =>
  protocol.list({ limit: MOST }).rows.map(({ key, title, clauses, suspended }) => ({
    protocol: key,
    title,
    clauses: clauses as readonly Clause[],
    suspended: (suspended as readonly SuspendedClause[]).filter(({ until }) => now < until).map(({ clause }) => clause),
  }));

const barriersIn = ({ barrier }: Pick<ReaderOf<typeof mandatesView.tables>, 'barrier'>, now: Instant): Barrier[] =>
  barrier
    .list({ where: { state: 'raised' }, limit: MOST })
    .rows.filter(({ until }) => now < until)
    .map(({ key, title, scope, transit, until, since }) => ({
      barrier: key,
      title,
      scope: scope as BarrierScope,
      transit: transit as Transit,
      until,
      since,
    }));

export function openTo(
  party: string,
  materials: readonly string[],
  governance: Pick<GovernanceTables, 'protocol'>,
  mandates: Pick<ReaderOf<typeof mandatesView.tables>, 'barrier'>,
  now: Instant,
): readonly string[] {
  const [bindings, barriers] = [bindingsIn(governance, now), barriersIn(mandates, now)];
  return materials.filter((material) => {
    const asked = {
      act: 'request',
      material,
      party,
      external: true,
      gets: 'custody',
      roles: [],
      seconded: [],
      attempts: [],
      at: now,
    } as const;
    return !barriers.some((barrier) => stops(barrier, { material, party })) && evaluate(bindings, asked).allowed;
  });
}
