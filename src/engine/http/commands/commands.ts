// Sends a controller's command to its handler, over Nest's CommandBus.
import { randomUUID } from 'node:crypto';
import { Injectable, type Type } from '@nestjs/common';
import { CommandBus } from '@nestjs/cqrs';
import { Rejection, EventCatalogue, withoutProperties, type Event } from '#kernel';
import { CommandExecutor, type Acknowledgement as Executed, type Submission } from '#runtime';
import type { Acting } from './acting.ts';
import { Acknowledgement } from '../responses/answer.ts';
import { submissions } from './decider-handler.ts';
import { DryRun, DryRunFinished } from './dry-run.ts';
import { pinRuleOf } from '#validation';
import type { SharedPhone } from '../auth/shared-phone.ts';
import { edgeRejections } from '../problems/rejections.ts';
import { CallerStanding } from '../auth/standing.ts';

type Screen<C> = (command: C, acting: Omit<Acting, 'as'>) => Promise<void>;

@Injectable()
export class Commands {
  private readonly screens = new Map<unknown, Screen<never>>();

  constructor(
    private readonly bus: CommandBus,
    private readonly executor: CommandExecutor,
    private readonly catalogue: EventCatalogue,
    private readonly standing: CallerStanding,
  ) {}

  /** Lets a feature refuse these commands before their deciders see them, whichever route or form sends them. */
  screen<C>(types: readonly Type<C>[], screen: Screen<C>): void {
    for (const type of types) this.screens.set(type, screen);
  }

  /**
   * Resolves once the command's events are durable and in effect.
   * @throws Rejection, or DryRunFinished for a dry run, so that the controller stops there
   */
  run(command: object, acting: Omit<Acting, 'as'>): Promise<Acknowledgement> {
    return acting.phone ? this.runOnSharedPhone(command, acting, acting.phone) : this.send(command, acting);
  }

  private async runOnSharedPhone(command: object, acting: Omit<Acting, 'as'>, { hasPin, lock }: SharedPhone) {
    const rule = pinRuleOf(command);
    if (rule && rule !== 'locks' && !hasPin) throw edgeRejections.PinRequired({ purpose: rule });
    if (rule !== 'locks') return this.send(command, acting);
    const done = await this.send(command, hasPin ? acting : { ...acting, ifPosition: 0 }).catch((error: unknown) => {
      throw !hasPin && error instanceof Rejection && error.name === 'StreamChanged'
        ? edgeRejections.PinRequired({ purpose: 'ballot' })
        : error;
    });
    await lock();
    return done;
  }

  private async send(command: object, acting: Omit<Acting, 'as'>): Promise<Acknowledgement> {
    const { actor, onBehalfOf, commandId, ifPosition, dryRun, onRecorded } = acting;
    const screen = this.screens.get(command.constructor);
    if (screen) await screen(command as never, acting);
    const submission: Submission = {
      command,
      actor,
      commandId,
      ...(onBehalfOf === undefined ? {} : { onBehalfOf }),
      ...(ifPosition === undefined ? {} : { ifPosition }),
    };
    if (dryRun)
      throw new DryRunFinished(
        new DryRun(this.withoutInternal(await this.executor.rehearse(submission), actor), dryRun),
      );
    submissions.set(command, submission);
    const done = new Acknowledgement(this.withoutInternal(await this.bus.execute<object, Executed>(command), actor));
    onRecorded?.(done.position);
    return done;
  }

  /** An outsider's command can write events that name our store, such as for the part of a load that she refuses. */
  private withoutInternal<T extends { readonly events: readonly Event[] }>(outcome: T, actor: string): T {
    const { catalogue } = this;
    if (outcome.events.every(({ type }) => !catalogue.describe(type).placeOf)) return outcome;
    const viewer = this.standing.viewerOf(actor);
    const events = outcome.events.map((event) => ({
      ...event,
      data: withoutProperties(event.data, catalogue.internalNamesOf({ ...event, actor }, viewer)),
    }));
    return { ...outcome, events };
  }

  /** Why the command would be refused if this person sent it now. Writes nothing. */
  async previewRejection(command: object, actor: string): Promise<Rejection | undefined> {
    return (await this.executor.rehearse({ command, actor, commandId: randomUUID() })).rejection;
  }
}
