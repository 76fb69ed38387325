// The route that lists upcoming deadlines.
import { Controller, Get } from '@nestjs/common';
import { communityView } from '#community';
import type { Viewer } from '#kernel';
import { materialCustodyView, listOpenOffersTo } from '#custody';
import {
  holdersPathOf,
  listTermEnds,
  upcomingExpiries,
  mandatesView,
  protocolStatusView,
  CLOCK_KINDS,
  proposalsUnderWay,
  type Clock,
} from '#governance';
import {
  Answers,
  Describes,
  LogReader,
  momentOf,
  objectOf,
  Public,
  Reading,
  ServiceClock,
  timeDependentAnswer,
  Viewing,
  Views,
} from '#http';
import { listUpcomingDeadlines, deadlinePathOf, type UpcomingDeadline } from './upcoming-deadlines.ts';
import { transferPartiesOf } from './my-page.ts';

const MAX_ROWS = 500;

type DeadlineRow = Omit<Clock, 'what'> & {
  readonly what: UpcomingDeadline['what'] | 'term-ends';
  readonly path: string;
};

const DEADLINE = objectOf<DeadlineRow, 'unratified'>(
  {
    what: { enum: [...CLOCK_KINDS, 'offer-lapses', 'term-ends'], description: 'What happens.' },
    at: { type: 'string', format: 'date-time', description: 'When it happens.' },
    about: {
      type: 'string',
      description: 'Id of the proposal, barrier, rally or transfer, or code of the protocol or role.',
    },
    title: { type: 'string', description: 'Its title; for an offer, the name of the material; for a term, the role.' },
    path: { type: 'string', description: 'Where to read more.' },
  },
  {
    unratified: {
      type: 'string',
      description: 'Id of the emergency decision that ends then, unless an ordinary vote ratifies it.',
    },
  },
);

@Controller('deadlines')
export class DeadlineController {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Get()
  @Public()
  @Describes(
    'List upcoming deadlines',
    'Soonest first. The next deadline of each frozen proposal and the end dates of protocols, barriers and ' +
      'rallies, up to 50 of each kind. Also lists expiring offers to you and, for members, the ends of terms of office.',
  )
  @Answers('Deadline', DEADLINE, 'page')
  async list(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables: governance } = await this.views.read(protocolStatusView, at);
    const same = { asOf: position, waitFor: position };
    const [{ tables: community }, { tables: custody }, { tables: mandates }] = await Promise.all([
      this.views.read(communityView, same),
      this.views.read(materialCustodyView, same),
      this.views.read(mandatesView, same),
    ]);
    const now = momentOf(at, this.log, this.clock);
    const { person } = viewer;
    const recipients = person === undefined ? [] : transferPartiesOf({ community }, { ...viewer, person });
    const clocks = listUpcomingDeadlines(
      {
        underWay: proposalsUnderWay(governance, viewer),
        endings: upcomingExpiries(governance, mandates, viewer, now),
        offers: recipients.flatMap((party) => listOpenOffersTo(custody, party, MAX_ROWS)),
        materials: (code) => custody.material.get(code)?.name ?? code,
      },
      now,
      MAX_ROWS,
    );
    const terms = listTermEnds(community, viewer).flatMap(({ role, until }): DeadlineRow[] =>
      until > now ? [{ what: 'term-ends', at: until, about: role, title: role, path: holdersPathOf(role) }] : [],
    );
    const rows = [...clocks.map((clock) => ({ ...clock, path: deadlinePathOf(clock) })), ...terms];
    return timeDependentAnswer(position, { rows: rows.toSorted((a, b) => a.at.localeCompare(b.at)) });
  }
}
