// Routes of quotas and shares: what parties and purposes may have, and what is left of it.
import { Controller, Get } from '@nestjs/common';
import { communityView, type Binding, type Viewer } from '../../community/index.ts';
import { protocolStatus } from '../../governance/index.ts';
import { Answers, Describes, ForLinkedPersons, LogReader, objectOf, Reading, ServiceClock, timeOfPosition, Viewing, Views, timedAnswer } from '../../http/index.ts';
import { instantOf } from '../../kernel/index.ts';
import { quotasShown, sharesShown, type QuotaShown, type ShareShown } from './accounts.queries.ts';
import { accounts } from './accounts.view.ts';

const text = { type: 'string' };
const mass = objectOf<QuotaShown['quantity']>({ amount: text, unit: { type: 'string', enum: ['KGM', 'TNE', 'GRM'] } });
const quota = objectOf<QuotaShown>({
  protocol: text,
  clause: text,
  party: { type: 'string', format: 'uuid' },
  quantity: mass,
  window: { $ref: '#/components/schemas/StatedDuration' },
  taken: { ...mass, description: 'By the party and its affiliates, within the window that ends now.' },
  left: mass,
});
const share = objectOf<ShareShown>({
  protocol: text,
  clause: text,
  to: { ...text, description: 'PartyId, or the code of a purpose.' },
  share: { $ref: '#/components/schemas/StatedFraction' },
  yielded: { ...mass, description: 'What came in within the clause’s days.' },
  taken: mass,
  left: mass,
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
  @Describes('Quotas in force, what is taken of them and what is left', 'Members see all; others those that they can draw on for whom they represent.')
  @Answers(quota, 'page')
  async quotas(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables, protocols, now } = await this.inForce(at);
    const { tables: community } = await this.views.read(communityView, { asOf: position, waitFor: position });
    return timedAnswer(position, { rows: quotasShown(tables, community, protocols, viewer, now) });
  }

  @Get('shares')
  @ForLinkedPersons()
  @Describes('Shares of what comes in, what is taken of them and what is left', 'Members see all; others those of whom they represent.')
  @Answers(share, 'page')
  async shares(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables, protocols, now } = await this.inForce(at);
    return timedAnswer(position, { rows: sharesShown(tables, protocols, viewer, now) });
  }

  private async inForce(at: Reading) {
    const { position, tables } = await this.views.read(accounts, at);
    const governance = await this.views.read(protocolStatus, { asOf: position, waitFor: position });
    const protocols = [...governance.tables.protocol.scan()].map(({ key: protocol, title, clauses }) => ({ protocol, title, clauses }) as Binding);
    return { position, tables, protocols, now: instantOf(at.asOf === undefined ? this.clock.now() : timeOfPosition(this.log)(position)) };
  }
}
