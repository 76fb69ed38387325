// Limits what an outside party may try in an hour, because even a refused request or offer stays in the log for ever.
import { Injectable } from '@nestjs/common';
import { CallerStanding, Commands, HourlyLimits, LogReader, Views, type Acting } from '#http';
import { AcceptContainer, OfferContainer } from '../containers/container.commands.ts';
import { AcceptOffer, OfferCustody } from '../lots/lot.commands.ts';
import { RequestMaterial } from '../lots/request.commands.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { AcceptSale } from './trade.commands.ts';

const PER_HOUR = { 'requests for material': 100, handovers: 1_000 };

@Injectable()
export class RequestLimit {
  constructor(
    commands: Commands,
    private readonly limits: HourlyLimits,
    private readonly views: Views,
    private readonly standing: CallerStanding,
    private readonly log: LogReader,
  ) {
    commands.screen([RequestMaterial], ({ party }, acting) => this.take('requests for material', acting, party));
    commands.screen<object>([OfferCustody, OfferContainer, AcceptOffer, AcceptContainer, AcceptSale], (_, acting) =>
      this.take('handovers', acting),
    );
  }

  /**
   * Only a party's own representatives use up its limit. A retry of what is already on record costs nothing.
   * @throws Rejection TooManyRequests
   */
  private async take(what: keyof typeof PER_HOUR, acting: Omit<Acting, 'as'>, party?: string): Promise<void> {
    const { member, parties } = this.standing.viewerOf(acting.actor);
    if (member && party === undefined) return;
    const { outsider } = (await this.views.read(materialCustodyView)).tables;
    const limited = parties.find((one) => (party ?? one) === one && outsider.get(one));
    if (limited && !acting.dryRun && !this.log.findCommand(acting.commandId))
      this.limits.takeFor(what, limited, PER_HOUR[what]);
  }
}
