// Queries for the protocols and barriers that currently apply to a material.
import { coversMaterialOrInputs, coversMaterial, type BarrierScope, type Clause, type Body } from '#community';
import type { Instant } from '#kernel';
import type { ReaderOf } from '#runtime';
import type { mandatesView } from '../mandates/mandates.view.ts';
import { listProtocolPhases } from './courses.queries.ts';
import type { Phase } from './courses.rows.ts';
import type { GovernanceTables } from './protocol-status.queries.ts';

/** A protocol in force, with only the clauses that cover the material. */
export interface BindingProtocol {
  readonly protocol: string;
  readonly title: string;
  /** The proposal that enacted it. */
  readonly proposal: string;
  readonly decidedBy: Body;
  readonly enactedAt: Instant;
  /** The expiry date, if it has one. */
  readonly until: Instant | null;
  readonly clauses: readonly Clause[];
  /** The clauses that cover the material but are currently suspended. */
  readonly suspended: readonly Clause[];
}

export function protocolsCovering(
  { protocol }: { readonly protocol: Pick<GovernanceTables['protocol'], 'scan'> },
  material: string,
  now: Instant,
  madeOf: readonly string[] = [],
): BindingProtocol[] {
  return [...protocol.scan()].flatMap(
    ({ key, title, proposal, decidedBy, enactedAt, until, clauses, suspended }): BindingProtocol[] => {
      const about = clauses.filter((clause) => coversMaterialOrInputs(clause, { material, madeOf }));
      const suspendedIds = new Set(suspended.flatMap((one) => (now < one.until ? one.clause : [])));
      if (about.length === 0) return [];
      const bound = {
        clauses: about.filter(({ id }) => !suspendedIds.has(id)),
        suspended: about.filter(({ id }) => suspendedIds.has(id)),
      };
      return [{ protocol: key, title, proposal, decidedBy, enactedAt, until, ...bound }];
    },
  );
}

export interface DatedBinding extends BindingProtocol {
  readonly phases: readonly Phase[];
}

/** Like `protocolsCovering`, with each protocol's past. */
export function listDatedBindings(
  tables: GovernanceTables,
  material: string,
  now: Instant,
  madeOf: readonly string[],
): DatedBinding[] {
  return protocolsCovering(tables, material, now, madeOf).map((binding) => ({
    ...binding,
    phases: listProtocolPhases(tables, binding.protocol),
  }));
}

export interface StandingBarrier {
  /** The id of the proposal or guardian's order that raised it. */
  readonly barrier: string;
  readonly title: string;
  readonly scope: BarrierScope;
  readonly raisedAt: Instant;
  readonly until: Instant;
  readonly isOrdered: boolean;
}

type MandateTables = ReaderOf<(typeof mandatesView)['tables']>;

export function barriersCovering(
  { barrier }: { readonly barrier: Pick<MandateTables['barrier'], 'scan'> },
  material: string,
  now: Instant,
  madeOf: readonly string[] = [],
): StandingBarrier[] {
  const scopeCoversMaterial = (scope: BarrierScope) => [material, ...madeOf].some((one) => coversMaterial(scope, one));
  return [...barrier.scan({ state: 'raised' })].flatMap(({ key, title, scope, raisedAt, until, orderedBy }) =>
    now < until && scopeCoversMaterial(scope)
      ? [{ barrier: key, title, scope, raisedAt, until, isOrdered: orderedBy !== null }]
      : [],
  );
}
