// The events of a documentary. Visitors can read the view but not these events, so a withdrawn documentary is
// completely hidden from visitors.
import { describeEvents, type Event } from '#kernel';

export const documentaryStream = (id: string): string => `documentary-${id}`;

/** Calendar days in the community's time zone, such as `2147-12-31`. Both are included. */
export interface Period {
  readonly from: string;
  readonly to: string;
}

export interface Contents {
  readonly title: string;
  readonly introduction?: string;
  /** Story ids, in chapter order. */
  readonly stories: readonly string[];
  /** If set, the documentary also reports the decisions and tonnage of this period. */
  readonly period?: Period;
  /**
   * Set when the event gives the documentary a new period, or restates it. Its report then has the dashboard's figures.
   * Events from before the dashboard lack it, and their reports go on counting each entry when it was recorded.
   */
  readonly countsByDay?: true;
  /**
   * Set with `countsByDay` since 1.1. The report then shows what came from outsiders and what went to them, each by
   * itself. Earlier reports keep their net figure.
   */
  readonly isGross?: true;
  /**
   * Set with `countsByDay` since 3.0. The report then titles a vote about a person as only proposed, unless it was
   * carried out. Earlier reports keep their titles.
   */
  readonly saysProposed?: true;
}

interface OfDocumentary {
  readonly documentary: string;
}

export type DocumentaryEvent =
  | Event<'DocumentaryPublished', OfDocumentary & Contents>
  | Event<
      'DocumentaryChanged',
      OfDocumentary &
        Contents & {
          /** Set if the report keeps its period, and gets the figures as they are now. */
          readonly isRestated?: true;
        }
    >
  | Event<'DocumentaryWithdrawn', OfDocumentary>;

export const documentaryEvents = describeEvents<DocumentaryEvent>({
  DocumentaryPublished: { wire: 'documentaries.documentary-published.v1', visibility: 'community' },
  DocumentaryChanged: { wire: 'documentaries.documentary-changed.v1', visibility: 'community' },
  DocumentaryWithdrawn: { wire: 'documentaries.documentary-withdrawn.v1', visibility: 'community' },
});
