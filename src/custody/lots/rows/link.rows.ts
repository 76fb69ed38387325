// The chain of hands of each lot.
import { instantOf, type Recorded } from '#kernel';
import { facts, type Row, type RowsOf } from '#runtime';

export const linkTables = {
  /** Links of the chain of custody: the intake, and every time that custody or ownership passed. */
  link: facts(
    {
      lot: 'text',
      how: 'text',
      /** Who has it from then on, and who had it before. */
      custodian: 'text',
      from: 'text?',
      /** Who owns it from then on, and who did before, where that was somebody else. */
      owner: 'text',
      formerOwner: 'text?',
      /** PersonIds of who took it over, who had offered it, and who had confirmed that. */
      by: 'text',
      offeredBy: 'text?',
      confirmedBy: 'json',
      transfer: 'text?',
      at: 'instant',
    },
    [['lot']],
  ),
};

/** How a link of the chain came about. */
export const LINKS = [
  'taken-in',
  'found',
  'made',
  'split-off',
  'handed-over',
  'entrusted',
  'returned',
  'given-up',
] as const;
export type Linked = (typeof LINKS)[number];

type Link = Row<typeof linkTables.link.columns>;
type Hands = Pick<Link, 'lot' | 'custodian' | 'owner'> &
  Partial<Pick<Link, 'from' | 'formerOwner' | 'transfer' | 'offeredBy' | 'confirmedBy'>>;

export function link(rows: RowsOf<typeof linkTables>, { actor, time }: Recorded, how: Linked, hands: Hands): void {
  const {
    lot,
    custodian,
    owner,
    from = null,
    formerOwner = null,
    transfer = null,
    offeredBy = null,
    confirmedBy = [],
  } = hands;
  rows.link.add({
    lot,
    how,
    custodian,
    from,
    owner,
    formerOwner,
    by: actor,
    offeredBy,
    confirmedBy,
    transfer,
    at: instantOf(time),
  });
}
