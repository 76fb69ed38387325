// Routes for the network of places and its gates.
import { Controller, Get, Put } from '@nestjs/common';
import { IsUUID } from 'class-validator';
import { assertMembersOnly } from '#community';
import { containersView, materialCustodyView } from '#custody';
import { activeBarriers, mandatesView } from '#governance';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  Inquiries,
  Listing,
  LogReader,
  momentOf,
  Paging,
  Reading,
  Rejects,
  ServiceClock,
  timeDependentAnswer,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { mapPage, toPageOptions } from '#runtime';
import { Doc, IsText, Optional } from '#validation';
import { checkAtGate } from './gate-check.ts';
import { MarkGate } from './gate.commands.ts';
import { toNetworkPlace } from './network.queries.ts';
import { gateCheck, networkPlace } from './network.schemas.ts';
import { networkView } from './network.view.ts';

class LabelAtGate {
  @Doc('The address in the label’s QR code, the id of a lot or container, a lot’s number or a container’s name.')
  @IsText(500)
  readonly label!: string;

  @Doc(
    'Id of the party that is taking it. By default the outsider who has it or was offered it, or else any outsider. ' +
      'The nil UUID stands for an outsider who is not registered.',
  )
  @Optional()
  @IsUUID()
  readonly to?: string;
}

@Controller()
export class NetworkController {
  constructor(
    private readonly clock: ServiceClock,
    private readonly commands: Commands,
    private readonly inquiries: Inquiries,
    private readonly log: LogReader,
    private readonly views: Views,
  ) {}

  @Get('network')
  @ForLinkedPersons()
  @Describes('List places, with their routes and materials', 'For members. Outsiders’ places are left out.')
  @Answers('NetworkPlace', networkPlace, 'page')
  @Rejects('MembersOnly')
  async places(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(networkView, at);
    const mandates = await this.views.read(mandatesView, { asOf: position, waitFor: position });
    const barriers = activeBarriers(mandates.tables, momentOf(at, this.log, this.clock));
    const page = tables.place.list(toPageOptions({ after: cursor, limit }));
    return timeDependentAnswer(
      position,
      mapPage(page, (row) => toNetworkPlace(tables, row, barriers)),
    );
  }

  @Get('network/gate')
  @ForLinkedPersons()
  @Describes(
    'Check whether a lot or container may leave',
    'For members. The check uses the same rules as a handover, and nothing is recorded. Unless the lot is on ' +
      'offer, both a sale and a change of custody are checked. A lot that an outsider owns or holds may leave only ' +
      'with them.',
  )
  @Answers('GateCheck', gateCheck)
  @Rejects('MembersOnly', 'NoSuchLabel', 'LabelNotUnique', 'TooMuchContention', 'ShuttingDown')
  async check(@Reading() at: Reading, @Listing(LabelAtGate) { label, to }: LabelAtGate, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables: custody } = await this.views.read(materialCustodyView, at);
    const { tables: containers } = await this.views.read(containersView, { asOf: position, waitFor: position });
    const sources = {
      custody,
      containers,
      inquiries: this.inquiries,
      position,
      now: momentOf(at, this.log, this.clock),
    };
    return timeDependentAnswer(position, await checkAtGate(sources, { label, to, by: viewer.person as string }));
  }

  @Put('places/:place/gate')
  @ForLinkedPersons()
  @Describes('Mark or unmark a place as a gate', 'For keepers and stewards. It changes the map, but no rule.')
  @Rejects('MayNotMarkGates', 'NoSuchPlace', 'NotOurPlace')
  mark(@Command(MarkGate) command: MarkGate, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
