// The application's server, for lifecycle hooks. Nest may create providers before there is one.
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance } from 'fastify';
import { OwnAdapter, requireFastify } from '#engine/http/opening';
import { Startup } from './startup.ts';

@Injectable()
export class AppServer implements OnModuleInit {
  constructor(
    private readonly host: HttpAdapterHost,
    private readonly startup: Startup,
  ) {}

  get adapter(): HttpAdapterHost['httpAdapter'] {
    return this.host.httpAdapter;
  }

  get fastify(): FastifyInstance {
    return this.adapter.getInstance();
  }

  /** False for the command line's own server. */
  get belongsToHost(): boolean {
    return !(this.adapter instanceof OwnAdapter);
  }

  /** Nest calls this before the hooks of the providers that inject it. */
  async onModuleInit(): Promise<void> {
    await requireFastify(this.host, this.startup.abort);
  }
}
