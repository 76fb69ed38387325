// The types of `import … from 'biolithic'`. The build writes the files that this one imports.
/// <reference types="node" />
import type { ConfigurableModuleAsyncOptions, DynamicModule, ExecutionContext, HttpException } from '@nestjs/common';
import type { Query } from '@nestjs/cqrs';
import type { BiolithicOptions, Problem, Reads, Role } from './api.js';

export type { Events, FeedEvent, Projection, Table } from '../../projection.js';
export type { BiolithicOptions, Problem, Reads, Role } from './api.js';

/** The token of the module's options. Override it in tests. */
export declare const BIOLITHIC_OPTIONS: string;

/** The engine and the service. Import it once, in an application on Fastify. It is global. */
export declare class BiolithicModule {
  static forRoot(options: BiolithicOptions): DynamicModule;
  static forRootAsync(options: ConfigurableModuleAsyncOptions<BiolithicOptions>): DynamicModule;
}

export declare class Biolithic {
  readonly isFounded: boolean;
  /** The service's time, such as `2147-03-02T09:00:00.000Z`. */
  now(): string;
  /** A link that founds the community. It works once, for a day, and needs `BiolithicWebModule`. */
  foundingUrl(): string;
  /** A token for `POST /community`, valid for a day. */
  founderToken(): Promise<string>;
  /** The `code` that `POST /community` needs beside a token of an external issuer. */
  foundingCode(): string;
  /** Moves a simulated clock, and waits for everything that falls due on the way. */
  passTime(to: string): Promise<void>;
  /** Waits until handlers and sagas have had every event so far. */
  eventsHandled(): Promise<void>;
}

export interface Sender {
  /** The id of the person who acts. Their rights are checked as if they had sent a token. */
  readonly as: string;
  /** The id of the party that they act for. */
  readonly onBehalfOf?: string | undefined;
  /** A command with the same class, person and key takes effect once. In a saga, use the event's position. */
  readonly key?: string | number | undefined;
}

export interface Reader {
  /** The id of the person who reads. Without it, a visitor does. */
  readonly as?: string | undefined;
  /** The id of the party that they act for. */
  readonly onBehalfOf?: string | undefined;
  /** Reads the past: a log position, a moment, or the end of a day such as `2147-04-14`. */
  readonly asOf?: number | string | Date | undefined;
  /** Waits until the answer includes this log position. */
  readonly waitFor?: number | undefined;
}

type ReadOptions<Path extends keyof Reads> = Reader & Reads[Path]['parameters'];

/** Reads a route, such as `new Read('/lots/{lot}', { lot, as })`. Send it on the `QueryBus`. */
export declare class Read<Path extends keyof Reads> extends Query<Reads[Path]['answer']> {
  constructor(
    path: Path,
    ...options: Reader extends ReadOptions<Path> ? [options?: ReadOptions<Path>] : [options: ReadOptions<Path>]
  );
}

/** A command or read was refused. If your controller lets it pass, Nest sends the problem with its status. */
export declare class Refused extends HttpException {
  constructor(problem: Problem);
  readonly problem: Problem;
}

export interface Viewer {
  /** The person's id. */
  readonly person: string;
  readonly member: boolean;
  readonly roles: readonly Role[];
  /** The ids of the parties that the person represents. */
  readonly parties: readonly string[];
}

/** Opens a route of yours only to people who hold one of these roles now. */
export declare function ForRoles(...roles: [Role, ...Role[]]): MethodDecorator & ClassDecorator;
/** Opens a route of yours only to members, applicants and the representatives of parties. */
export declare function ForLinkedPersons(): MethodDecorator & ClassDecorator;
/** Injects the `Viewer` into a route that has `@ForRoles` or `@ForLinkedPersons`. */
export declare function Viewing(): ParameterDecorator;

/** Your global guards and interceptors should let these routes pass. */
export declare function isBiolithicRoute(context: ExecutionContext): boolean;

export {};
