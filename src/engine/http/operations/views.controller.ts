// The operator's routes for showing the views' status and rebuilding them.
import { Controller, Get, Header, HttpCode, Post } from '@nestjs/common';
import { ArrayNotEmpty, ArrayUnique, IsArray, IsString } from 'class-validator';
import type { BuildProgress } from '#runtime';
import { count } from '../openapi/properties.ts';
import { LogReader } from '../ports.ts';
import { ForOperator } from '../auth/access.ts';
import { Command } from '../commands/command.ts';
import { Answers, Describes, Rejects } from '../openapi/describe.ts';
import { edgeRejections } from '../problems/rejections.ts';
import { Doc, Optional } from '#validation';

/** A view's status. `progress` is set while it is being built. */
export interface ViewStatusReport {
  readonly name: string;
  readonly version: number;
  readonly state: string;
  readonly reason?: string;
  readonly position: number;
  /** How many events the view is behind the log. */
  readonly lag: number;
  readonly progress?: BuildProgress;
}

/** Reports on the service's views and rebuilds them. */
export abstract class ViewKeeping {
  abstract status(): readonly ViewStatusReport[];
  /** Resolves once the new views are in use. @throws Error naming the views that failed */
  abstract rebuild(names: readonly string[]): Promise<void>;
}

class RebuildViews {
  @Doc('Names of the views to rebuild, from `GET /views`. Default: all.')
  @Optional()
  @IsArray()
  @ArrayNotEmpty()
  @ArrayUnique()
  @IsString({ each: true })
  readonly views?: readonly string[];
}

const PROGRESS: Readonly<Record<keyof BuildProgress, object>> = {
  views: { type: 'array', items: { type: 'string' }, description: 'Views that are built in the same pass.' },
  position: count('The log position the build has reached.'),
  head: count('The latest position in the log.'),
  eventsPerSecond: { type: 'number', minimum: 0, description: 'The speed of the build.' },
  secondsLeft: {
    type: 'number',
    minimum: 0,
    description: 'The estimated seconds remaining. Absent until the speed is known.',
  },
};

export const VIEW_STATUS_SCHEMA = {
  type: 'object',
  properties: {
    name: { type: 'string', description: 'The view’s name.' },
    version: { type: 'integer', description: 'The version of the view’s definition.' },
    state: { enum: ['live', 'building', 'failed'], description: 'The view’s status.' },
    reason: { type: 'string', description: 'Why it failed.' },
    position: count('The log position the view has reached.'),
    lag: count('How many events the view is behind the log.'),
    progress: {
      type: 'object',
      properties: PROGRESS,
      required: ['views', 'position', 'head', 'eventsPerSecond'],
      description: 'The progress of a build or rebuild, while one is running.',
    },
  },
  required: ['name', 'version', 'state', 'position', 'lag'],
};

const REBUILD = {
  type: 'object',
  properties: {
    running: { type: 'boolean', description: 'Whether the rebuild is still running.' },
    views: { type: 'array', items: { type: 'string' }, description: 'Names of the views in the rebuild.' },
    failure: { type: 'string', description: 'Why the rebuild failed, if it did.' },
  },
  required: ['running', 'views'],
};

const KEPT = {
  type: 'object',
  properties: {
    position: count('The latest position in the log.'),
    views: { type: 'array', items: VIEW_STATUS_SCHEMA, description: 'The status of each view.' },
    rebuild: { ...REBUILD, description: 'The latest rebuild since the service started.' },
  },
  required: ['position', 'views'],
};

interface Rebuild {
  readonly running: boolean;
  readonly views: readonly string[];
  readonly failure?: string;
}

interface KeptViews {
  readonly position: number;
  readonly views: readonly ViewStatusReport[];
  readonly rebuild?: Rebuild;
}

@Controller('views')
@ForOperator()
export class ViewsController {
  private last: Rebuild | undefined;

  constructor(
    private readonly keeping: ViewKeeping,
    private readonly log: LogReader,
  ) {}

  @Get()
  @Describes(
    'Get the status of the views (projections)',
    'A view is a read model that is built from the log. Includes the progress or result of the latest rebuild.',
  )
  @Answers('Views', KEPT)
  @Header('cache-control', 'no-store')
  read(): KeptViews {
    // This response has no ETag, because a rebuild advances even while the log's position stays the same.
    return {
      position: this.log.head().position,
      views: this.keeping.status(),
      ...(this.last ? { rebuild: this.last } : {}),
    };
  }

  @Post('rebuild')
  @HttpCode(202)
  @Describes(
    'Rebuild views (projections) by replaying the log',
    'The current views keep serving until the new ones catch up. `GET /views` shows the progress.',
  )
  @Answers('Rebuild', REBUILD, 'one', { status: 202 })
  @Rejects('RebuildUnderWay', 'NotFound')
  rebuild(@Command(RebuildViews) { views: chosen }: RebuildViews): Rebuild {
    if (this.last?.running) throw edgeRejections.RebuildUnderWay({ views: this.last.views });
    const known = this.keeping.status().map(({ name }) => name);
    const unknown = chosen?.find((name) => !known.includes(name));
    if (unknown !== undefined) throw edgeRejections.NotFound({ what: 'view', id: unknown });
    const views = chosen ?? known;
    this.last = { running: true, views };
    void this.keeping.rebuild(views).then(
      () => (this.last = { running: false, views }),
      (error: Error) => (this.last = { running: false, views, failure: error.message }),
    );
    return this.last;
  }
}
