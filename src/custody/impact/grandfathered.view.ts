// The view of grandfathered holdings: lots that a party already had when a protocol forbidding them came into force.
import type { Viewer } from '#kernel';
import {
  facts,
  json,
  oneOf,
  readVisiblePage,
  toPageOptions,
  view,
  type Page,
  type Read,
  type ReaderOf,
  type RequestedPage,
} from '#runtime';
import type { GrandfatheringEvent, HELD_AS } from './grandfathering.ts';

const tables = {
  holding: facts(
    {
      protocol: 'text',
      charterRevision: 'integer',
      enactedAt: 'integer',
      party: 'text',
      lot: 'text',
      material: 'text',
      as: oneOf<(typeof HELD_AS)[number]>(),
      clauses: json<readonly string[]>(),
    },
    [['protocol'], ['party'], ['lot']],
  ),
};

export const grandfatheredView = view<GrandfatheringEvent>()({
  name: 'grandfathered',
  version: 1,
  tables,
  project: {
    Grandfathered({ data: { protocol, charterRevision, enactedAt, holdings } }, rows) {
      for (const holding of holdings) rows.holding.add({ protocol, charterRevision, enactedAt, ...holding });
    },
  },
});

export type GrandfatheredRow = Read<(typeof tables)['holding']['columns']>;

export interface GrandfatheredFilter {
  readonly protocol?: string | undefined;
  readonly party?: string | undefined;
  readonly lot?: string | undefined;
}

/**
 * Lists holdings in the order they were found, optionally by lot, party or protocol. Members see them all, others only
 * their own.
 */
export function listGrandfatheredHoldings(
  { holding }: ReaderOf<typeof tables>,
  viewer: Viewer,
  { protocol, party, lot, ...page }: RequestedPage & GrandfatheredFilter = {},
): Page<GrandfatheredRow> {
  const list =
    lot !== undefined
      ? { where: { lot } }
      : party !== undefined
        ? { where: { party } }
        : protocol !== undefined
          ? { where: { protocol } }
          : {};
  return readVisiblePage(
    viewer,
    (row) => ['community', { party: row.party }],
    (later) => {
      const { rows, ...rest } = holding.list({ ...list, ...toPageOptions(page, later) });
      return {
        ...rest,
        rows: rows.filter((row) => (protocol ?? row.protocol) === row.protocol && (party ?? row.party) === row.party),
      };
    },
  );
}
