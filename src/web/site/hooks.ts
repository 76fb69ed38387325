// The web app's hooks on every route.
import { Injectable } from '@nestjs/common';
import type { FastifyInstance } from 'fastify';
import type { PageHooks } from '#http';
import { keepFilesOffSharedPhones } from '#web/pages/community/phones/no-files.ts';
import { answerBallotsUncompressed } from '#web/pages/governance/voting/uncompressed.ts';
import { LocalTimeQueryHook } from './picked-moment.ts';

@Injectable()
export class SiteHooks implements PageHooks {
  constructor(private readonly localTime: LocalTimeQueryHook) {}

  install(server: FastifyInstance): void {
    this.localTime.install(server);
    answerBallotsUncompressed(server);
    keepFilesOffSharedPhones(server);
  }
}
