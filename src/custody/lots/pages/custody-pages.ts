// What a capability of custody adds to the pages: its own, and its part in those that they all share.
import type { VNode } from 'preact';
import type { CustodyTables, LotRow } from '#custody';
import type { Task } from '#personal/my-page';
import type { FeaturePages } from '#web/feature-pages.ts';
import type { Visit } from '#web/visit.ts';

export interface Link {
  readonly href: string;
  readonly text: string;
  /** The stock page folds it away. */
  readonly isRare?: boolean;
  /** A lot's page shows it as a button. */
  readonly isMain?: boolean;
}

export interface LotParts {
  /** What the reader can do with the lot, each on a page of its own. Left out when the past is read. */
  readonly acts?: readonly Link[];
  /** What the reader has to know first: it stands under the heading. */
  readonly notice?: VNode | undefined;
  readonly section?: VNode | undefined;
  /** It holds several loads, so the source of the first is not shown as its own. */
  readonly isMixed?: boolean;
  /** The page must not say that nothing is forbidden. */
  readonly isOnHold?: boolean;
}

export interface CustodyPages extends Pick<FeaturePages, 'routes'> {
  /** Ways in, shown with the stock. */
  readonly links?: (visit: Visit) => readonly Link[];
  /** Like any feature's tasks. The stock page shows them too. */
  readonly tasks?: (visit: Visit) => Promise<readonly Task[]>;
  /** For a lot that the reader may see. */
  readonly onLot?: (visit: Visit, lot: LotRow, tables: CustodyTables) => LotParts | Promise<LotParts>;
}
