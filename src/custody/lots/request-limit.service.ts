// Limits an outside party's requests for material, because even a refused one stays in the log for ever.
import { Injectable } from '@nestjs/common';
import { HourlyLimits, Views, type Acting } from '#http';
import type { Viewer } from '#kernel';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import type { RequestMaterial } from './request.commands.ts';

const REQUESTS_PER_HOUR = 100;

@Injectable()
export class RequestLimit {
  constructor(
    private readonly limits: HourlyLimits,
    private readonly views: Views,
  ) {}

  /**
   * Call it before the request is judged. Only the party's own representatives use up its limit.
   * @throws Rejection TooManyRequests
   */
  async take({ party }: Pick<RequestMaterial, 'party'>, viewer: Viewer, { dryRun }: Acting): Promise<void> {
    if (dryRun || !viewer.parties.includes(party)) return;
    const { tables } = await this.views.read(materialCustodyView);
    if (tables.outsider.get(party)) this.limits.takeFor('requests for material', party, REQUESTS_PER_HOUR);
  }
}
