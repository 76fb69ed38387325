// Loads the actions that the reader may take on a lot, and the data that their forms need.
import { coversMaterial } from '#community';
import {
  partiesBarredFrom,
  lotPermissionsFor,
  missingConfirmationRoles,
  listRequests,
  transferById,
  type CustodyTables,
  type LotPermissions,
  type LotRow,
  type RequestRow,
  type TransferRow,
  findLotUnchecked,
} from '#custody';
import { findActiveHoldOnLot, holdsView } from '#custody/holds';
import type { GovernanceTables } from '#governance';
import { instantOf, isUuid, type Role } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { listRecipients, type Recipients } from './recipients.ts';

export interface LotActionData {
  readonly permissions: LotPermissions;
  /** The open offer, if the reader may see it. */
  readonly offer: TransferRow | undefined;
  /** The roles from which the open offer still needs a confirmation. */
  readonly missing: readonly Role[];
  /** The unanswered requests, and those with an offer under way, that the reader may see. */
  readonly requests: readonly RequestRow[];
  /** The parties that the lot can be offered to. Undefined if the reader cannot offer it. */
  readonly recipients: Recipients | undefined;
  /** Parties that a rule bars from receiving the lot, each with the rule's title. */
  readonly closed: ReadonlyMap<string, string>;
  /** The purposes to which an allocation clause assigns the material. */
  readonly purposes: readonly string[];
}

/** The maximum number of requests to load for a lot. */
const MAX_REQUESTS = 100;
const WAITING_STATES = ['open', 'offered'];

/** Returns undefined when viewing the past, when signed out, or if the lot does not exist. */
export async function loadLotActions(
  visit: Visit,
  tables: CustodyTables,
  governance: GovernanceTables,
  id: string,
): Promise<LotActionData | undefined> {
  const { viewer, people, now, isPast, query } = visit;
  const row = findLotUnchecked(tables, id);
  const isOnHold = row !== undefined && findActiveHoldOnLot(await visit.read(holdsView), row, now) !== undefined;
  const asking = { viewer, people, governance, now, isOnHold };
  const permissions = isPast || viewer.person === undefined ? undefined : lotPermissionsFor(tables, asking, id);
  if (!permissions) return undefined;
  const closed =
    row && (permissions.offer.may || permissions.reply.may)
      ? partiesBarredFrom(asking, row.material, row.madeOf)
      : new Map<string, string>();
  const offer = row?.transfer ? transferById(tables, viewer, row.transfer) : undefined;
  return {
    permissions,
    closed,
    offer,
    missing: offer ? missingConfirmationRoles(asking, { ...offer, madeOf: row?.madeOf }) : [],
    requests: listRequests(tables, viewer, { lot: id, limit: MAX_REQUESTS }).rows.filter(({ state }) =>
      WAITING_STATES.includes(state),
    ),
    recipients:
      permissions.offer.may && row
        ? await listRecipients(visit, row.custodian, closed, query['member'] || undefined, row)
        : undefined,
    purposes:
      row && permissions.offer.may && permissions.offer.owned && row.owner === visit.community?.community
        ? allocationPurposesFor(governance, row)
        : [],
  };
}

/**
 * The purpose codes that allocation clauses name as recipients of the lot's material. Recipients that are party ids are
 * left out.
 */
export const allocationPurposesFor = ({ protocol }: GovernanceTables, { material }: LotRow): readonly string[] =>
  [...protocol.scan()].flatMap(({ clauses }) =>
    clauses.flatMap((clause) =>
      clause.kind === 'allocation' && coversMaterial(clause, material)
        ? clause.shares.map(({ to }) => to).filter((to) => !isUuid(to))
        : [],
    ),
  );

/**
 * The value for a form's `onBehalfOf`: the party if the reader represents it, and otherwise undefined. Keepers act for
 * a facility in their own name.
 */
export const onBehalfOf = ({ viewer }: Visit, party: string): string | undefined =>
  viewer.parties.includes(party) ? party : undefined;

const HOUR = 3_600_000;

/**
 * The expiry options for an offer, as timestamps. They are rounded up to the hour, so that the options stay the same
 * when a rejected form is shown again.
 */
export const offerExpiryOptions = ({ say }: Visit): readonly string[] =>
  [1, 7, 30].map((days) => instantOf((Math.ceil(say.now / HOUR) + days * 24) * HOUR));
