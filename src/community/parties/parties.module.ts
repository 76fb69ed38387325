import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideFinder } from '#web/finder.ts';
import { PartyCorrectionController } from './correcting.controller.ts';
import * as correctingHandlers from './correcting.handlers.ts';
import { partiesRegistry } from './index.ts';
import * as partiesHandlers from './parties.handlers.ts';
import { finder } from '#web/pages/community/parties/finder.ts';
import { PartyPages } from '#web/pages/community/parties/parties.controller.ts';
import { partyForms } from '#web/pages/community/parties/party.forms.ts';

@Module(
  featureModule({
    registry: partiesRegistry,
    handlers: [partiesHandlers, correctingHandlers],
    controllers: [PartyCorrectionController],
    pages: [PartyPages, ...partyForms],
    providers: [provideFinder(finder)],
  }),
)
export class PartiesModule {}
