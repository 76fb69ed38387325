// What a party from outside finds: its offers, its requests, and why something was refused.
import type { RuleLink } from '#web/kit/rules.ts';
import { listRequests, type CustodyTables, type RequestState } from '#custody';
import { listRefusedRequests, type DefenceTables } from '#defence/defence-log';
import type { Instant, Quantity } from '#kernel';
import { hasLoads } from '#web/pages/custody/lots/requests.ts';
import type { Visit } from '#web/visit.ts';

interface Asked {
  readonly request: string;
  readonly material: string;
  readonly holder: string;
  /** `ended`: declined after loads were sent. */
  readonly state: RequestState | 'ended';
  readonly at: Instant;
}

interface RefusedShown {
  readonly attempt: string;
  readonly material: string;
  readonly quantity: Quantity;
  readonly at: Instant;
  /** The rule that refused it. */
  readonly because: RuleLink | undefined;
  readonly isUpheld: boolean;
}

export interface OutsideShown {
  /** Whom the reader acts for. */
  readonly parties: readonly string[];
  readonly asked: readonly Asked[];
  readonly refused: readonly RefusedShown[];
}

const MAX_ROWS = 3;

const newestFirst = <R extends { readonly at: Instant }>(rows: readonly R[]): R[] =>
  rows.toSorted((a, b) => (a.at < b.at ? 1 : -1)).slice(0, MAX_ROWS);

type Row = ReturnType<typeof listRefusedRequests>['rows'][number];

/** Finds the version of a rule at a log position. */
type RuleAt = (by: string, position: number) => RuleLink | undefined;

/** `materials`: a material's name by its code. */
const refusedShown =
  (materials: (code: string) => string, rules: RuleAt) =>
  ({ key, since, material, amount, unit, at, clauses, barriers, upheldIn }: Row): RefusedShown => ({
    attempt: key,
    isUpheld: upheldIn !== null,
    at,
    material: materials(material),
    quantity: { amount, unit },
    because: rules(
      [...clauses.map(({ protocol }) => protocol), ...barriers.map(({ barrier }) => barrier)][0] ?? '',
      since,
    ),
  });

export function outsidePage(
  { viewer }: Pick<Visit, 'viewer'>,
  custody: CustodyTables,
  defence: DefenceTables,
  materials: (code: string) => string,
  rules: RuleAt,
): OutsideShown {
  const { parties } = viewer;
  const asked = parties.flatMap((party) => listRequests(custody, viewer, { party, limit: MAX_ROWS }).rows);
  const refused = parties.flatMap((party) => listRefusedRequests(defence, viewer, { party, limit: MAX_ROWS }).rows);
  return {
    parties,
    asked: newestFirst(
      asked.map((row): Asked => ({
        request: row.key,
        material: materials(row.material),
        holder: row.holder,
        at: row.requestedAt,
        state: row.state === 'declined' && hasLoads(row) ? 'ended' : row.state,
      })),
    ),
    refused: newestFirst(refused.map(refusedShown(materials, rules))),
  };
}
