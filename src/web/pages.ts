// What a controller passes in to render a page.
import type { ComponentChildren } from 'preact';
import type { Html } from '#http';
import type { Instant } from '#kernel';
import type { Sentence } from '#messages';
import type { Visit, Words } from './visit.ts';

/** Inject this to show a page. The site provides it, and puts its frame around the content. */
export abstract class Pages {
  abstract show(visit: Visit, shown: Shown): Promise<Html>;
}

export type Tab = keyof Words['frame']['tabs'];

export interface Shown {
  /** Of the window; the community's name follows it. */
  readonly title: string;
  /** Only needed if the page's path does not tell which tab it belongs to. */
  readonly tab?: Tab | undefined;
  readonly main: ComponentChildren;
  /** Moments of what the page is about, which the core leads to. */
  readonly marks?: readonly Mark[];
  /** The history of what the page is about, from `Histories.replay`. */
  readonly replay?: Replay;
  /** While something is being decided, nothing else is offered on a phone. */
  readonly alone?: boolean;
  /** Only the content is shown, as on a projector: no tabs, and nothing about the reader. */
  readonly isBare?: boolean;
  /** `main` is only the first of the page's live parts. The script that asked for it fetches the rest later. */
  readonly isLeadOnly?: boolean;
  readonly status?: number;
  /** Scripts that it is quicker with, by their names in `browser/`: without them it works as well. */
  readonly scripts?: readonly string[];
  /** Its own script keeps it up to date, so it does not follow the feed. */
  readonly refreshesItself?: boolean;
  /**
   * For a page that a whole hall has open. `quiet` skips other people's ballots and check-ins. `closely` is for the few
   * who follow those, and pauses less. `none` follows nothing.
   */
  readonly follows?: 'quiet' | 'closely' | 'none' | undefined;
  /** It updates every few seconds, until what it waits for is ready. */
  readonly isWaiting?: boolean;
  /** Name of the web manifest with which it can be put on a home screen. */
  readonly manifest?: string;
  /** The path of an Atom feed, for feed readers to find. */
  readonly feed?: string;
  readonly preview?: LinkPreview;
}

/** What messengers and social networks show of a link to the page. The addresses are absolute. */
export interface LinkPreview {
  readonly url: string;
  readonly description: string;
  readonly picture?: { readonly url: string; readonly alt: string };
}

/** A moment of what a page is about. */
export interface Mark {
  readonly at: number;
  readonly title: string;
  readonly time: Instant;
}

/** The history of what a page is about. A page of the present has only its `path`. */
export interface Replay {
  readonly path: string;
  /** What had happened last at the moment that is read. */
  readonly latest?: Sentence | undefined;
  /** Positions of the entries before and after that moment. */
  readonly previous?: number | undefined;
  readonly next?: number | undefined;
}
