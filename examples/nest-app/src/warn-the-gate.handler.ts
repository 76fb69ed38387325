import { EventsHandler, QueryBus, type IEventHandler } from '@nestjs/cqrs';
import { Read } from 'biolithic';
import { SiphonAttempted } from 'biolithic/events';
import { Gate } from './gate.service.js';

@EventsHandler(SiphonAttempted)
export class WarnTheGate implements IEventHandler<SiphonAttempted> {
  constructor(
    private readonly gate: Gate,
    private readonly queries: QueryBus,
  ) {}

  async handle({ data, position }: SiphonAttempted): Promise<void> {
    const { onDuty } = this.gate;
    const party =
      onDuty && (await this.queries.execute(new Read('/parties/{party}', { party: data.party, as: onDuty })));
    this.gate.warnings.set(position, `${party ? party.name : 'An outsider'} was refused ${data.material}.`);
  }
}
