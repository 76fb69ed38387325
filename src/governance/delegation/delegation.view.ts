// The view of current delegations, with each delegate's number of direct delegations.
import { instantOf } from '#kernel';
import { temporal, view, oneOf, type RowsOf } from '#runtime';
import { sessionOfScope, type DelegationEvent, type DelegationScope } from './delegation.ts';

const tables = {
  /** Keyed by `delegationKey`. `session` is set for a proxy. */
  delegation: temporal(
    {
      person: 'text',
      to: 'text',
      scope: oneOf<DelegationScope>(),
      session: 'text?',
      named: 'boolean',
      givenAt: 'instant',
    },
    [['person'], ['to'], ['named'], ['session']],
  ),
  /** Delegations that have ended but still apply to votes frozen before `endedAt`. Keyed by `delegationKey`. */
  kept: temporal(
    {
      person: 'text',
      to: 'text',
      scope: oneOf<DelegationScope>(),
      session: 'text?',
      named: 'boolean',
      endedAt: 'integer',
      endedOn: 'instant',
    },
    [['person'], ['to'], ['session']],
  ),
  /**
   * Each delegate's number of direct delegations, and whether it is high enough to publish. Keyed by the delegate's
   * `delegationKey`.
   */
  delegate: temporal({ person: 'text', scope: oneOf<DelegationScope>(), direct: 'integer', isTold: 'boolean' }, [
    ['isTold'],
    ['scope', 'isTold'],
  ]),
};

/**
 * Published delegation counts are rounded down to a multiple of this. Exact counts could reveal a departing member's
 * delegate.
 */
export const DELEGATION_COUNT_STEP = 5;

type Rows = RowsOf<typeof tables>;

export const delegationKey = (person: string, scope: string): string => `${person}/${scope}`;

function adjustDirectCount(rows: Rows, person: string, scope: DelegationScope, by: 1 | -1): void {
  const key = delegationKey(person, scope);
  const direct = (rows.delegate.current(key)?.direct ?? 0) + by;
  if (direct === 0) rows.delegate.close(key);
  else if (direct === 1 && by === 1) rows.delegate.open(key, { person, scope, direct, isTold: false });
  else rows.delegate.change(key, { direct, isTold: direct >= DELEGATION_COUNT_STEP });
}

export const delegationsView = view<DelegationEvent>()({
  name: 'delegations',
  version: 4,
  tables,
  project: {
    DelegationGiven({ data: { person, to, scope, named }, time }, rows) {
      const key = delegationKey(person, scope);
      const session = sessionOfScope(scope) ?? null;
      const before = rows.delegation.current(key);
      if (rows.kept.current(key)) rows.kept.close(key);
      rows.delegation.put(key, { person, to, scope, session, named, givenAt: instantOf(time) });
      if (before?.to === to) return;
      if (before) adjustDirectCount(rows, before.to, scope, -1);
      adjustDirectCount(rows, to, scope, 1);
    },
    DelegationRevoked({ data: { person, to, scope, named, keeps }, position, time }, rows) {
      const key = delegationKey(person, scope);
      const session = sessionOfScope(scope) ?? null;
      rows.delegation.close(key);
      if (keeps)
        rows.kept.open(key, { person, to, scope, session, named, endedAt: position, endedOn: instantOf(time) });
      adjustDirectCount(rows, to, scope, -1);
    },
  },
});
