// API routes that list quotas and shares, and how much of each is left.
import { Controller, Get } from '@nestjs/common';
import { communityView } from '#community';
import { protocolStatusView } from '#governance';
import {
  Answers,
  Describes,
  ForLinkedPersons,
  LogReader,
  objectOf,
  Reading,
  ServiceClock,
  text,
  timeDependentAnswer,
  createPositionTimeLookup,
  Viewing,
  Views,
} from '#http';
import { instantOf, type Viewer } from '#kernel';
import { listVisibleQuotas, listVisibleShares, type QuotaShown, type ShareShown } from './accounts.queries.ts';
import { accountsView } from './accounts.view.ts';

const mass = objectOf<QuotaShown['quantity']>({
  amount: text(),
  unit: { type: 'string', enum: ['KGM', 'TNE', 'GRM'] },
});
const quota = objectOf<QuotaShown>({
  protocol: text(),
  clause: text(),
  party: { type: 'string', format: 'uuid' },
  quantity: { ...mass, description: 'The most the party and its affiliates may take within the window.' },
  window: { $ref: '#/components/schemas/StatedDuration', description: 'The length of the rolling window.' },
  taken: { ...mass, description: 'How much the party and its affiliates have taken in the current window.' },
  left: { ...mass, description: 'How much can still be taken.' },
});
const share = objectOf<ShareShown>({
  protocol: text(),
  clause: text(),
  to: text('The recipient: a party’s id, or the code of a purpose named in offers.'),
  share: {
    $ref: '#/components/schemas/StatedFraction',
    description: 'The largest fraction of the intake that this recipient may get.',
  },
  yielded: { ...mass, description: 'How much came in during the clause’s period.' },
  taken: { ...mass, description: 'How much of the share has been taken.' },
  left: { ...mass, description: 'How much can still be taken.' },
});

@Controller()
export class QuotaController {
  constructor(
    private readonly views: Views,
    private readonly clock: ServiceClock,
    private readonly log: LogReader,
  ) {}

  @Get('quotas')
  @ForLinkedPersons()
  @Describes(
    'List the quotas in force, and how much of each is left',
    'Members see them all. Others see the quotas available to the parties they represent.',
  )
  @Answers('Quota', quota, 'page')
  async quotas(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables, protocols, now } = await this.readAccountsAndProtocols(at);
    const { tables: community } = await this.views.read(communityView, { asOf: position, waitFor: position });
    return timeDependentAnswer(position, { rows: listVisibleQuotas(tables, community, protocols, viewer, now) });
  }

  @Get('shares')
  @ForLinkedPersons()
  @Describes(
    'List shares of the intake, and how much of each is left',
    'Members see them all. Others see those of the parties they represent.',
  )
  @Answers('Share', share, 'page')
  async shares(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables, protocols, now } = await this.readAccountsAndProtocols(at);
    return timeDependentAnswer(position, { rows: listVisibleShares(tables, protocols, viewer, now) });
  }

  private async readAccountsAndProtocols(at: Reading) {
    const { position, tables } = await this.views.read(accountsView, at);
    const governance = await this.views.read(protocolStatusView, { asOf: position, waitFor: position });
    const protocols = [...governance.tables.protocol.scan()].map(({ key: protocol, title, clauses }) => ({
      protocol,
      title,
      clauses,
    }));
    return {
      position,
      tables,
      protocols,
      now: instantOf(at.asOf === undefined ? this.clock.now() : createPositionTimeLookup(this.log)(position)),
    };
  }
}
