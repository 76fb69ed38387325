import { Injectable } from '@nestjs/common';
import { ofType, Saga, type ICommand, type IEvent } from '@nestjs/cqrs';
import { AddIncidentTask } from 'biolithic/commands';
import { IncidentOpened } from 'biolithic/events';
import { mergeMap, type Observable } from 'rxjs';
import { Gate } from './gate.service.js';

@Injectable()
export class GateSagas {
  constructor(private readonly gate: Gate) {}

  /** With the position as its key, the task is added once, even after a crash or on two replicas. */
  @Saga()
  checkTheLocks = (events: Observable<IEvent>): Observable<ICommand> =>
    events.pipe(
      ofType(IncidentOpened),
      mergeMap(({ data: { incident, kind }, position }) => {
        const as = this.gate.onDuty;
        if (kind !== 'sabotage' || as === undefined) return [];
        return [new AddIncidentTask({ incident, title: 'Check the locks' }, { as, key: position })];
      }),
    );
}
