// The addresses of the entries that add up to a figure.
import type { MaterialMeasure } from '#custody';
import { defined, type Period, type Unit } from '#kernel';

type Filters = Readonly<Record<string, string | undefined>>;

const listOf = (path: string, { from, to }: Period, filters: Filters = {}): string =>
  `${path}?${new URLSearchParams({ ...defined(filters), from, to }).toString()}`;

export const entryLinks = {
  movements: (
    period: Period,
    measure: MaterialMeasure,
    of: { readonly material?: string; readonly unit?: Unit } = {},
  ) => listOf('/movements', period, { measure, material: of.material, unit: of.unit ?? 'KGM' }),
  /** `protocol` is a protocol's code or a barrier's id. */
  siphonAttempts: (period: Period, of: { readonly protocol?: string; readonly party?: string } = {}) =>
    listOf('/refused-requests', period, { ...of, outsiders: 'true' }),
  blockedOffers: (period: Period, of: { readonly protocol?: string } = {}) => listOf('/denied-offers', period, of),
  reportedAttempts: (period: Period) => listOf('/reported-attempts', period),
  votes: (period: Period) => listOf('/proposals', period),
  sabotageReports: (period: Period) => listOf('/sabotage', period),
};
