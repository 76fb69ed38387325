// The rows that record each lot's chain of custody.
import { instantOf, type Recorded } from '#kernel';
import { facts, json, oneOf, type Row, type RowsOf } from '#runtime';
import { authorOf, sellerTables } from './seller.rows.ts';

type LinkKind =
  | 'taken-in'
  | 'found'
  | 'made'
  | 'split-off'
  | 'handed-over'
  | 'entrusted'
  | 'returned'
  | 'given-up'
  | 'cancelled';

export const linkTables = {
  /** One row for the intake, and one for each change of custodian or owner. */
  link: facts(
    {
      lot: 'text',
      how: oneOf<LinkKind>(),
      /** The new custodian. */
      custodian: 'text',
      from: 'text?',
      /** The owner after this step. */
      owner: 'text',
      formerOwner: 'text?',
      /** Id of the person who recorded the step. For a handover, the person who accepted it. */
      by: 'text',
      offeredBy: 'text?',
      confirmedBy: json<readonly string[]>(),
      transfer: 'text?',
      at: 'instant',
    },
    [['lot']],
  ),
  ...sellerTables,
};

type Link = Row<typeof linkTables.link.columns>;
type LinkFields = Pick<Link, 'lot' | 'custodian' | 'owner'> &
  Partial<Pick<Link, 'from' | 'formerOwner' | 'transfer' | 'offeredBy' | 'confirmedBy'>>;

export function addCustodyLink(
  rows: RowsOf<typeof linkTables>,
  event: Recorded,
  how: LinkKind,
  hands: LinkFields,
): void {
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
    by: authorOf(rows, event),
    offeredBy,
    confirmedBy,
    transfer,
    at: instantOf(event.time),
  });
}
