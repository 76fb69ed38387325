// What a custody sub-feature contributes to the web pages: its own routes, and its parts of the shared pages.
import type { VNode } from 'preact';
import type { CustodyTables, LotRow } from '#custody';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';

export interface Link {
  readonly href: string;
  readonly text: string;
  /** If true, the stock page puts the link in a collapsed section. */
  readonly isRare?: boolean;
  /** If true, a lot's page shows the link as a button. */
  readonly isMain?: boolean;
}

export interface LotParts {
  /** Links to the pages where the reader can act on the lot. Omitted when viewing the past. */
  readonly acts?: readonly Link[];
  /** An important message, shown directly under the heading. */
  readonly notice?: VNode | undefined;
  readonly section?: VNode | undefined;
  /** True if the lot combines several loads. The first load's source is then not shown as the lot's source. */
  readonly isMixed?: boolean;
  /** If true, the page must not claim that the lot is free of restrictions. */
  readonly isOnHold?: boolean;
}

export interface StockParts {
  /** Links to the sub-feature's pages, shown on the stock page. */
  readonly links?: (visit: Visit) => readonly Link[];
  /** The reader's tasks, as for any feature. The stock page shows them too. */
  readonly tasks?: (visit: Visit) => Promise<readonly Task[]>;
  /** The sub-feature's parts of a lot's page. Called only if the reader may see the lot. */
  readonly onLot?: (visit: Visit, lot: LotRow, tables: CustodyTables) => LotParts | Promise<LotParts>;
}
