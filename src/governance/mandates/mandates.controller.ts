// Routes for barriers, rallies, emergency decisions and guardians' orders.
import { Controller, Get, Post } from '@nestjs/common';
import { IsIn } from 'class-validator';
import { TRANSITS, BODIES } from '#community';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  Viewing,
  Views,
  answer,
  notFound,
  rowOf,
} from '#http';
import type { Viewer } from '#kernel';
import { readPageOfDecisions, readVisiblePage, toListOptions, toPageOptions } from '#runtime';
import { Doc, Optional } from '#validation';
import { OrderBarrier } from './mandate.commands.ts';
import { StatedScope } from '../proposals/mandate-measure.commands.ts';
import { emergencyReaders } from './mandates.queries.ts';
import { BARRIER_STATES, EMERGENCY_DECISION_KINDS, mandatesView } from './mandates.view.ts';

class BarrierFilter extends Paging {
  @Doc('Only barriers in this state.')
  @Optional()
  @IsIn(BARRIER_STATES)
  readonly state?: (typeof BARRIER_STATES)[number];
}

const barrierRow = rowOf(mandatesView.tables.barrier, {
  key: {
    format: 'uuid',
    description: 'The barrier’s id, which is that of the proposal or guardian’s order that raised it.',
  },
  decidedBy: { enum: [...BODIES, null], description: 'Who voted to raise it; null for a guardian’s order.' },
  orderedBy: { format: 'uuid', description: 'Id of the guardian who ordered it; null if a vote raised it.' },
  state: { enum: BARRIER_STATES, description: 'The status of the barrier.' },
  scope: { allOf: [StatedScope], description: 'The materials and parties the barrier covers.' },
  transit: {
    enum: TRANSITS,
    description:
      'What happens to goods already with a carrier: `finish` allows delivery, `return` only lets them come back.',
  },
  until: 'When the barrier expires.',
  ifRatified: 'For an emergency barrier or a guardian’s order, when it would expire if an ordinary vote ratified it.',
  liftedUntil:
    'If it was lifted in an emergency, when it applies again, unless the lifting is ratified or the barrier has expired.',
  liftedBy: { format: 'uuid', description: 'Id of the proposal that lifted it, if any.' },
  title: 'The barrier’s title.',
  reasons: 'The reasons for the barrier, shown to anyone it blocks.',
  raisedAt: 'When the barrier was raised.',
});

@Controller('barriers')
export class BarrierController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Order a barrier to stop materials from leaving',
    'A barrier temporarily stops materials from leaving the community. For guardians, once per subject. It lasts ' +
      'up to 72 hours, unless a session or an ordinary vote extends it.',
  )
  @Creates()
  @Rejects(
    'GuardianRequired',
    'OwnCase',
    'CommunityNotInForce',
    'TooManyNamed',
    'SunsetTooEarly',
    'NotInTheCatalogue',
    'PartyNotRegistered',
    'AwaitsRatification',
  )
  order(@Command(OrderBarrier) command: OrderBarrier, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes('List barriers', 'Newest first, including those that have ended.')
  @Answers('Barrier', barrierRow, 'page')
  async list(@Reading() at: Reading, @Listing(BarrierFilter) { state, ...paging }: BarrierFilter) {
    const { position, tables } = await this.views.read(mandatesView, at);
    return answer(
      position,
      tables.barrier.list({
        ...toListOptions(paging),
        order: 'newest',
        ...(state === undefined ? {} : { where: { state } }),
      }),
    );
  }

  @Get(':barrier')
  @Public()
  @Describes('Get a barrier')
  @Answers('Barrier', barrierRow)
  async one(@PathId('barrier') barrier: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(mandatesView, at);
    return answer(position, tables.barrier.get(barrier) ?? notFound('barrier', barrier));
  }
}

const rallyRow = rowOf(mandatesView.tables.rally, {
  key: { format: 'uuid', description: 'Id of the proposal that mandated it.' },
  until: 'When the call to rally ends.',
  ifRatified: 'For a rally called in an emergency, when the call would end if an ordinary vote ratified it.',
  title: 'The rally’s title.',
  purpose: 'The purpose of the rally.',
  place: 'Where people should gather.',
  calledAt: 'When the rally was called.',
});

@Controller('rallies')
export class RallyController {
  constructor(private readonly views: Views) {}

  @Get()
  @Public()
  @Describes('List rallies called by a vote', 'Newest first, including those that have ended.')
  @Answers('Rally', rallyRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) paging: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(mandatesView, at);
    const page = readPageOfDecisions(viewer, (later) =>
      tables.rally.list({ ...toPageOptions(toListOptions(paging), later), order: 'newest' }),
    );
    return answer(position, page);
  }
}

const decisionRow = rowOf(mandatesView.tables.decision, {
  key: {
    format: 'uuid',
    description: 'Id of the proposal that an emergency session passed, or of a guardian’s order.',
  },
  what: { enum: EMERGENCY_DECISION_KINDS, description: 'The kind of decision.' },
  until: 'When it expires, unless an ordinary vote ratifies it first.',
  ratifiedBy: { format: 'uuid', description: 'Id of the proposal that ratified it, if any.' },
  decidedAt: 'When the decision was made.',
  ratified: 'Whether an ordinary vote has ratified it.',
});

class DecisionFilter extends Paging {
  @Doc('Only decisions that have, or have not, been ratified.')
  @Optional()
  @IsIn(['true', 'false'])
  readonly ratified?: 'true' | 'false';
}

@Controller('emergency-decisions')
export class EmergencyController {
  constructor(private readonly views: Views) {}

  @Get()
  @Public()
  @Describes(
    'List emergency decisions and guardians’ orders',
    'Newest first. Until a decision is ratified, its subject cannot be decided in an emergency again, even after it expires.',
  )
  @Answers('EmergencyDecision', decisionRow, 'page')
  async list(
    @Reading() at: Reading,
    @Listing(DecisionFilter) { ratified, ...paging }: DecisionFilter,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(mandatesView, at);
    const page = readVisiblePage(viewer, emergencyReaders, (later) =>
      tables.decision.list({
        ...toPageOptions(toListOptions(paging), later),
        order: 'newest',
        ...(ratified === undefined ? {} : { where: { ratified: ratified === 'true' } }),
      }),
    );
    return answer(position, page);
  }
}
