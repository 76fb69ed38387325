// Queries for a district's or purpose's account: its shares, and the material that is on offer, delivered or not
// accepted.
import { isAbout, paging, type Allocation, type Clause, type Fraction, type PageOf } from '#community';
import { protocolStatus } from '#governance';
import {
  isNegative,
  massOf,
  maySee,
  quantityOf,
  shareOf,
  subtract,
  type Instant,
  type Quantity,
  type Viewer,
} from '#kernel';
import type { Page, Tables, View, Views } from '#runtime';
import { sharesShown } from '../../limits/accounts.queries.ts';
import { accounts } from '../../limits/accounts.view.ts';
import { anyLot } from '../../lots/lots.queries.ts';
import { membersAnd } from '../../lots/lot.events.ts';
import { materialCustody } from '../../lots/material-custody.view.ts';
import { NO_MASS, totalMass } from '../balance.ts';
import { production } from '../production.view.ts';

export interface YieldsAsked {
  readonly views: Views;
  readonly viewer: Viewer;
  readonly community: string;
  readonly position: number;
  readonly now: Instant;
}

export interface YieldShare extends Pick<Allocation, 'materials' | 'days'> {
  /** A PartyId, or the code of a purpose. */
  readonly account: string;
  readonly protocol: string;
  readonly title: string;
  readonly clause: string;
  readonly share: Fraction;
  readonly yielded: Quantity;
  readonly due: Quantity;
  readonly claimed: Quantity;
  readonly delivered: Quantity;
  readonly left: Quantity;
}

export const DELIVERY_STATES = ['claimed', 'delivered', 'back'] as const;

export interface Delivery {
  readonly transfer: string;
  readonly lot: string;
  readonly material: string;
  readonly quantity: Quantity;
  readonly state: (typeof DELIVERY_STATES)[number];
  readonly at: Instant;
}

const read = async <T extends Tables>({ views, position }: YieldsAsked, view: View<T>) =>
  (await views.read(view, { asOf: position, waitFor: position })).tables;

/** Lists the shares in force that the viewer may see, even those with no intake yet. */
export async function yieldShares(asked: YieldsAsked): Promise<YieldShare[]> {
  const { viewer, community: owner, now } = asked;
  const [governance, books, { lot }, { delivery }] = await Promise.all([
    read(asked, protocolStatus),
    read(asked, accounts),
    read(asked, materialCustody),
    read(asked, production),
  ]);
  const claimedBy = (account: string, clause: Allocation) =>
    totalMass(
      [...delivery.scan({ owner, account, state: 'claimed' })].flatMap((offer) => {
        const row = lot.get(offer.lot);
        return row && isAbout(clause, row.material) ? { mass: massOf(quantityOf(row)) ?? NO_MASS } : [];
      }),
    );
  const sharesOf = (protocol: string, title: string, clause: Allocation): YieldShare[] => {
    const entered = sharesShown(books, [{ protocol, title, clauses: [clause] }], viewer, now);
    const rule = { protocol, title, clause: clause.id, materials: clause.materials, days: clause.days };
    return clause.shares
      .filter(({ to }) => maySee(viewer, membersAnd(to)))
      .map(({ to: account, share }) => {
        const { yielded = NO_MASS, taken: delivered = NO_MASS } = entered.find(({ to }) => to === account) ?? {};
        const [due, claimed] = [shareOf(yielded, share), claimedBy(account, clause)];
        const left = subtract(subtract(due, delivered), claimed);
        return { account, ...rule, share, yielded, due, claimed, delivered, left: isNegative(left) ? NO_MASS : left };
      });
  };
  return [...governance.protocol.scan()].flatMap(({ key, title, clauses }) =>
    (clauses as readonly Clause[]).flatMap((clause) =>
      clause.kind === 'allocation' ? sharesOf(key, title, clause) : [],
    ),
  );
}

/**
 * Lists the community's offers to an account, newest first. Each lot is read as of the offer's last change, since it
 * may be used up by now.
 */
export async function deliveriesTo(asked: YieldsAsked, account: string, page: PageOf): Promise<Page<Delivery>> {
  if (!maySee(asked.viewer, membersAnd(account))) return { rows: [] };
  const found = (await read(asked, production)).delivery.list({
    where: { owner: asked.community, account },
    order: 'newest',
    ...paging(page),
  });
  const rows = await Promise.all(
    found.rows.map(async ({ key: transfer, lot, state, at, since }) => {
      const row = anyLot(await read({ ...asked, position: since }, materialCustody), lot);
      return row
        ? [{ transfer, lot, material: row.material, quantity: quantityOf(row), state: state as Delivery['state'], at }]
        : [];
    }),
  );
  return { ...found, rows: rows.flat() };
}
