// What the reader can do with a lot, as the page asks it of custody, and what the forms need to know.
import type { Clause } from '#community';
import {
  closedTo,
  lotById,
  mayWith,
  missingSeconds,
  requests,
  transferById,
  type CustodyTables,
  type LotMay,
  type LotRow,
  type RequestRow,
  type TransferRow,
} from '#custody';
import { holdOfLot, holdsView } from '../../holds/index.ts';
import type { GovernanceTables } from '#governance';
import { instantOf, isUuid, type Role } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { recipientsOf, type Recipients } from './recipients.ts';

export interface Acts {
  readonly may: LotMay;
  /** The open offer, for who may see it. */
  readonly offer: TransferRow | undefined;
  /** What somebody still has to be who confirms the open offer. */
  readonly missing: readonly Role[];
  /** Requests that wait for an answer, or are being answered, as far as the reader may see them. */
  readonly requests: readonly RequestRow[];
  /** Where the lot is to be had from; absent for who cannot offer it. */
  readonly recipients: Recipients | undefined;
  /** Parties that a rule keeps it from, with the rule's title. */
  readonly closed: ReadonlyMap<string, string>;
  /** What a clause shares the material out for. */
  readonly purposes: readonly string[];
}

/** Requests for a lot that are looked through. */
const MOST = 100;
const IS_WAITING = ['open', 'offered'];

/** undefined in the past, and where there is no such lot. */
export async function actsOf(
  visit: Visit,
  tables: CustodyTables,
  governance: GovernanceTables,
  id: string,
): Promise<Acts | undefined> {
  const { viewer, people, now, isPast, query } = visit;
  const row = lotById(tables, viewer, id);
  const isOnHold = row !== undefined && holdOfLot(await visit.read(holdsView), row, now) !== undefined;
  const asking = { viewer, people, governance, now, isOnHold };
  const may = isPast || viewer.person === undefined ? undefined : mayWith(tables, asking, id);
  if (!may) return undefined;
  const closed =
    row && (may.offer.may || may.reply.may) ? closedTo(asking, row.material, row.madeOf) : new Map<string, string>();
  const offer = row?.transfer ? transferById(tables, viewer, row.transfer) : undefined;
  return {
    may,
    closed,
    offer,
    missing: offer ? missingSeconds(asking, { ...offer, madeOf: row?.madeOf }) : [],
    requests: requests(tables, viewer, { lot: id, limit: MOST }).rows.filter(({ state }) => IS_WAITING.includes(state)),
    recipients:
      may.offer.may && row ? await recipientsOf(visit, row.custodian, closed, query['member'] || undefined) : undefined,
    purposes:
      row && may.offer.may && may.offer.owned && row.owner === visit.community?.community
        ? purposesOf(governance, row)
        : [],
  };
}

/** Codes that are no party's. */
export const purposesOf = ({ protocol }: GovernanceTables, { material }: LotRow): readonly string[] =>
  [...protocol.scan()].flatMap(({ clauses }) =>
    (clauses as readonly Clause[]).flatMap((clause) =>
      clause.kind === 'allocation' && (clause.materials === 'all' || clause.materials.includes(material))
        ? clause.shares.map(({ to }) => to).filter((to) => !isUuid(to))
        : [],
    ),
  );

/** Only for a party that the reader represents. Keepers work a facility in their own name. */
export const onBehalfOf = ({ viewer }: Visit, party: string): string | undefined =>
  viewer.parties.includes(party) ? party : undefined;

const HOUR = 3_600_000;

/** How long an offer can stand: instants, as no form could make them of a day. Full hours, so that a form that comes back has the same ones. */
export const deadlines = ({ say }: Visit): readonly string[] =>
  [1, 7, 30].map((days) => instantOf((Math.ceil(say.now / HOUR) + days * 24) * HOUR));
