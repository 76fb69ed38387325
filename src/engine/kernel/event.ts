// Events are plain typed objects. The name in code (`type`) may change, but the wire name stored in the log is fixed
// and versioned.

import type { Fold } from './decider.ts';
import { findSimilarName } from './similar-name.ts';
import { maySee, readsCommunity, type Viewer } from './viewer.ts';

/** An event as a decision returns it, before it is stored. `data` is plain JSON. */
export interface Event<Type extends string = string, Data = unknown> {
  readonly type: Type;
  readonly data: Data;
}

/** An event's place in the log, and who caused it. */
export interface Place {
  /** Place in the order of all events: 1, 2, 3, … without gaps. */
  readonly position: number;
  readonly stream: string;
  /** The event's number within its stream, from 0. An append's expected revision refers to this. */
  readonly revision: number;
  /**
   * The event's log time, in ms since 1970. It never goes backwards: it is the latest recorded time of any event so
   * far.
   */
  readonly time: number;
  readonly commandId: string;
  /** The person (or `SYSTEM_ACTOR`) who acted. */
  readonly actor: string;
  /** The party that the actor acted for, if any. */
  readonly onBehalfOf?: string;
}

/** A stored event as folds and views see it. They never see void events. */
export type Recorded<E extends Event = Event> = E extends Event ? E & Place : never;

/** Who may see an event or a row. Auditors may always see everything. */
export type Audience =
  | 'public'
  /** Members in good standing. */
  | 'community'
  /**
   * The readers of the proposal or session with this id: everybody if it is public, and otherwise the members and the
   * people involved in the proposal. `part` is the id of a proposal or an agreement in the session's minutes.
   */
  | { readonly decision: string; readonly part?: string }
  | { readonly role: string }
  | { readonly party: string }
  | { readonly person: string };

/** Who may see an event type: a fixed audience, or a function of the event's data. */
export type Visibility<Data> = 'public' | 'community' | 'officers' | ((data: Data) => readonly Audience[]);

export type Placed<Data> = { readonly data: Data; readonly position: number };

/** Folds a stream up to the present. */
export type LoadNow = <E extends Event, S>(fold: Fold<E, S>, stream: string) => S;

export interface EventDescription<Data> {
  /** `<module>.<what-happened>.v<n>`, never changed once released. */
  readonly wire: string;
  /** The name on the feed, which is promised for good. Set it when `wire` gets a new version after a release. */
  readonly publishedAs?: string;
  readonly visibility: Visibility<Data>;
  /** Set it if `visibility` reads more than people's ids, and never admits every member. Handlers then cannot ask for it. */
  readonly isNeverForAllMembers?: true;
  /** Heartbeats, sign-ins and the service's own steps. The record leaves them out, but the feed has them. */
  readonly isBookkeeping?: boolean;
  /** Whether a later event of its stream takes back the event at `position`. Only members can then read it. */
  readonly isWithdrawnBy?: (later: Event, position: number) => boolean;
  /** Whether it is a secret ballot. Its command is acknowledged only once, or resending would prove the choice. */
  readonly isSecret?: (data: Data) => boolean;
  /**
   * For plain texts that can be withdrawn or corrected: the properties that have them, with `WITHDRAWN` in place of
   * each text that no longer stands. The event itself stays, because programs need it to follow the later ones.
   */
  readonly withoutWithdrawn?: (event: Placed<Data>, load: LoadNow) => Partial<Data>;
  /** Properties that only the service uses. They are hidden from everybody, including auditors. */
  readonly withheld?: readonly (keyof Data & string)[];
  /** Our notes and sources. Of those who may see the event, only members, auditors and its actor read these. */
  readonly internal?: readonly (keyof Data & string)[];
  /** If set, only members, auditors and these parties read the event's `location`, `place` and `entered.place`. */
  readonly placeOf?: (data: Data) => readonly string[];
  /** Other streams whose folds also see this event. The command's binding must load each of them. */
  readonly touches?: (data: Data) => readonly string[];
  /** For ballots, check-ins and the like: whose it is. In a meeting, only that person's phone refreshes for it. */
  readonly routineOf?: (data: Data) => string;
  /** Older wire names, each with a function that converts its data to the current form. */
  readonly upcasters?: Readonly<Record<string, (data: never) => Data>>;
}

export type EventDescriptions<E extends Event> = {
  readonly [T in E['type']]: EventDescription<Extract<E, { type: T }>['data']>;
};

/** Declares the events of one stream kind: wire names, visibility, upcasters. */
export function describeEvents<E extends Event>(descriptions: EventDescriptions<E>): EventDescriptions<E> {
  return descriptions;
}

const WIRE_NAME = /^[a-z][a-z-]*\.[a-z][a-z-]*\.v[1-9][0-9]*$/;

/** @param names a name such as `entered.place` stands for a nested property */
export function withoutProperties(data: unknown, names: readonly string[]): unknown {
  if (names.length === 0) return data;
  const namesInside = (outer: string) =>
    names.flatMap((name) => (name.startsWith(`${outer}.`) ? name.slice(outer.length + 1) : []));
  const kept = Object.entries(data as object).filter(([name]) => !names.includes(name));
  return Object.fromEntries(kept.map(([name, value]) => [name, withoutProperties(value, namesInside(name))]));
}

const hasProperty = (data: unknown, name: string): boolean =>
  name.split('.').reduce((value, step) => Object(value)[step], data) !== undefined;

interface Decoding {
  readonly type: string;
  readonly upcast?: (data: never) => unknown;
}

/** Knows every event type, and is the only place that translates between wire names and names in code. */
export class EventCatalogue {
  private readonly byType = new Map<string, EventDescription<never>>();
  private readonly byWire = new Map<string, Decoding>();

  /** @throws Error when two descriptions share a code name or a wire name, or a wire name is ill-formed. */
  constructor(descriptions: readonly object[]) {
    for (const described of descriptions) {
      for (const [type, description] of Object.entries(described) as [string, EventDescription<never>][]) {
        if (this.byType.has(type)) throw new Error(`event type ${type} is described twice`);
        this.byType.set(type, description);
        this.registerWireName(description.wire, { type });
        for (const [wire, upcast] of Object.entries(description.upcasters ?? {}))
          this.registerWireName(wire, { type, upcast });
      }
    }
  }

  /** @throws Error for a type that no module describes (a bug, not bad input). */
  encode(event: Event): { type: string; data: unknown } {
    return { type: this.describe(event.type).wire, data: event.data };
  }

  /** @returns undefined for a wire name this version does not know. */
  decode(wire: string, data: unknown): Event | undefined {
    const decoding = this.byWire.get(wire);
    if (!decoding) return undefined;
    return { type: decoding.type, data: decoding.upcast ? decoding.upcast(data as never) : data };
  }

  knows(wire: string): boolean {
    return this.byWire.has(wire);
  }

  touchedBy({ type, data }: Event): readonly string[] {
    return this.describe(type).touches?.(data as never) ?? [];
  }

  routineOf({ type, data }: Event): string | undefined {
    return this.describe(type).routineOf?.(data as never);
  }

  isSecret({ type, data }: Event): boolean {
    return this.describe(type).isSecret?.(data as never) ?? false;
  }

  audienceOf(event: Event): readonly Audience[] {
    const { visibility } = this.describe(event.type);
    if (typeof visibility === 'function') return visibility(event.data as never);
    return visibility === 'officers' ? [{ role: 'steward' }, { role: 'guardian' }] : [visibility];
  }

  /** The properties of an event that a viewer who may see it does not get, because they are the community's own. */
  internalNamesOf({ type, data, actor }: Event & { readonly actor?: string }, viewer: Viewer): string[] {
    const { internal = [], placeOf } = this.describe(type);
    if (readsCommunity(viewer)) return [];
    const holders = placeOf?.(data as never).map((party) => ({ party }));
    return [
      ...(actor !== undefined && actor === viewer.person ? [] : internal),
      ...(holders && !maySee(viewer, holders) ? ['location', 'place', 'entered.place'] : []),
    ].filter((name) => hasProperty(data, name));
  }

  /** An event's data without its `withheld` properties and, for a viewer, without those that are internal. */
  visibleDataOf(event: Event & { readonly actor?: string }, viewer?: Viewer): unknown {
    const { withheld = [] } = this.describe(event.type);
    return withoutProperties(event.data, viewer ? [...withheld, ...this.internalNamesOf(event, viewer)] : withheld);
  }

  describe(type: string): EventDescription<never> {
    const description = this.byType.get(type);
    if (!description) throw new Error(`event type ${type} is not described by any module`);
    return description;
  }

  publishedNameOf(type: string): string {
    const { wire, publishedAs = wire } = this.describe(type);
    return publishedAs;
  }

  /** The type that has this name on the feed. */
  findPublished(name: string): string | undefined {
    const type = this.byWire.get(name)?.type;
    return type !== undefined && this.publishedNameOf(type) === name ? type : undefined;
  }

  /** Says that the feed has no such name, and which one was probably meant. */
  explainUnpublished(name: string): string {
    const withoutVersion = (one: string): string => one.replace(/\.v\d+$/, '');
    const types = new Map(Array.from(this.byWire, ([wire, { type }]) => [withoutVersion(wire), type]));
    const type = this.byType.has(name) ? name : types.get(findSimilarName(withoutVersion(name), types.keys()) ?? '');
    const advice = type === undefined ? '/docs/events lists them all' : `use ${this.publishedNameOf(type)}`;
    return `there is no event ${name}: ${advice}`;
  }

  types(): string[] {
    return [...this.byType.keys()];
  }

  wireNamesOf(type: string): string[] {
    const { wire, upcasters } = this.describe(type);
    return [wire, ...Object.keys(upcasters ?? {})];
  }

  private registerWireName(wire: string, decoding: Decoding): void {
    if (!WIRE_NAME.test(wire)) throw new Error(`wire name ${wire} is not of the form module.what-happened.v1`);
    if (this.byWire.has(wire)) throw new Error(`wire name ${wire} is used twice`);
    this.byWire.set(wire, decoding);
  }
}
