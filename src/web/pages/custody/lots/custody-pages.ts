// What a custody sub-feature contributes to the reader's tasks and to the page of a lot or a sale.
import type { VNode } from 'preact';
import type { CustodyTables, LotRow, TransferRow } from '#custody';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';

export interface Link {
  readonly href: string;
  readonly text: string;
  /** The first such link is the main button of a lot's page. The others go under More. */
  readonly isMain?: boolean;
  /** Shown as a secondary button, beside the main one. */
  readonly isBeside?: boolean;
  /** A button that posts an empty form to `href`. It is never shown under More. */
  readonly isPosted?: boolean;
}

export interface LotParts {
  /** Links to the pages where the reader can act on the lot. Omitted when viewing the past. */
  readonly links?: readonly Link[];
  /** An important message, shown directly under the heading. */
  readonly notice?: VNode | undefined;
  /** True if the notice has the page's main button, so that all links go under More. */
  readonly hasMainButton?: boolean;
  /** True if the notice lets the reader answer or end the open offer, in place of the usual form. */
  readonly answersOffer?: boolean;
  /** True if the open offer is a line of a sale. It is confirmed on the sale's page, which shows the prices. */
  readonly isPartOfSale?: boolean;
  readonly section?: VNode | undefined;
  /** True if the lot combines several loads. The first load's source is then not shown as the lot's source. */
  readonly isMixed?: boolean;
  /** Who really has it, which may not be its custodian in the books. */
  readonly holder?: string;
  /** If true, the page must not claim that the lot is free of restrictions. */
  readonly isOnHold?: boolean;
  /** True if the lot or one of its handovers is, or was, the subject of a dispute. */
  readonly isDisputed?: boolean;
  /** True if a part was lately split off, as for a sale or a loan. */
  readonly isDivided?: boolean;
}

export interface SoldLine {
  readonly transfer: TransferRow;
  readonly name: string | undefined;
}

export interface StockParts {
  /** The reader's tasks, as for any feature. */
  readonly tasks?: (visit: Visit) => Promise<readonly Task[]>;
  /** The sub-feature's parts of a lot's page. Called only if the reader may see the lot. */
  readonly onLot?: (visit: Visit, lot: LotRow, tables: CustodyTables) => LotParts | Promise<LotParts>;
  /** The sub-feature's part of a sale's page. A line has a `name` only if the sale has several. */
  readonly onSale?: (visit: Visit, lines: readonly SoldLine[]) => Promise<VNode>;
  /** Links to what the sub-feature has about a sold line, for the list of a party's purchases. */
  readonly onPurchase?: (visit: Visit, transfer: string) => Promise<readonly Link[]>;
}
