// The addresses of the entries that add up to a figure, and of the dashboard's other views.
import type { MaterialMeasure, Moments } from '#custody';
import { defined, type Period } from '#kernel';
import type { Visit } from '#web/visit.ts';

type Filters = Readonly<Record<string, string | undefined>>;

const listOf = (path: string, { from, to }: Period, filters: Filters = {}): string =>
  `${path}?${new URLSearchParams({ ...defined(filters), from, to }).toString()}`;

/** The filter `protocol` is a protocol's code or a barrier's id. */
export const entryLinks = {
  movements: (
    period: Period & Moments,
    measure: MaterialMeasure,
    of: Partial<Record<'material' | 'materials' | 'unit', string | undefined>>,
  ) =>
    listOf('/movements', period, {
      measure,
      material: of.material,
      materials: of.materials,
      unit: of.unit,
      since: period.since,
      until: period.until ?? undefined,
    }),
  siphonAttempts: (period: Period, filters: Filters = {}) =>
    listOf('/refused-requests', period, { ...filters, outsiders: 'true' }),
  blockedOffers: (period: Period, filters: Filters = {}) => listOf('/denied-offers', period, filters),
  dashboard: (period: Period) => listOf('/dashboard', period),
  reportedAttempts: (period: Period) => listOf('/reported-attempts', period),
  votes: (period: Period) => listOf('/proposals', period),
  sabotageReports: (period: Period) => listOf('/sabotage', period),
};

/** The dashboard that is being read, with some choices changed. Undefined takes one back. */
export function dashboardPath({ query }: Visit, changes: Filters, path = '/dashboard'): string {
  const chosen = ['from', 'to', 'material', 'compare'].flatMap((name) => {
    const value = name in changes ? changes[name] : query[name];
    return value ? [[name, value]] : [];
  });
  return chosen.length > 0 ? `${path}?${new URLSearchParams(chosen).toString()}` : path;
}
