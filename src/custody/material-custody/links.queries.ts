// Queries for a lot's links: how it began, and each change of its holder or owner.
import { maySee, type Audience, type Viewer } from '#kernel';
import { toPartyAudiences, type CustodyTables, type LinkRow } from './material-custody.queries.ts';

/** A link in the chain of custody is visible to members and to the parties on both sides. */
const whoMaySeeCustodyLink = ({ from, custodian, formerOwner, owner }: LinkRow): readonly Audience[] => [
  'community',
  ...toPartyAudiences(from, custodian, formerOwner, owner),
];

/** A lot's own links, in the order in which they were entered. Non-members see only the links that involve them. */
export const chainOfCustody = (
  { link }: Pick<CustodyTables, 'link'>,
  viewer: Viewer,
  lot: string,
): readonly LinkRow[] => [...link.scan({ lot })].filter((row) => maySee(viewer, whoMaySeeCustodyLink(row)));

/** The chain as if the handovers that were cancelled had never been entered. */
export function withoutCancelledLinks(chain: readonly LinkRow[]): LinkRow[] {
  const cancelled = new Set(chain.filter(({ how }) => how === 'cancelled').map(({ transfer }) => transfer));
  return chain.filter(({ transfer }) => !cancelled.has(transfer));
}

/** The first party to whom a lot was handed over. */
export const findFirstRecipient = (
  tables: Pick<CustodyTables, 'link'>,
  viewer: Viewer,
  lot: string,
): string | undefined =>
  withoutCancelledLinks(chainOfCustody(tables, viewer, lot)).find(({ how }) => how === 'handed-over')?.custodian;
