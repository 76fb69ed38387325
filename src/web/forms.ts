// Runs the command of a submitted form, then redirects once the views show its result.
import { Injectable } from '@nestjs/common';
import { Commands, LogReader, Obligations, SeeOther, type Acknowledgement, type Acting } from '#http';
import { derivedId, patience, Rejection } from '#kernel';
import { priorOutcomeOf, unlessLagging } from '#runtime';
import { isOutdated } from './kit/editing.tsx';
import type { Visit } from './visit.ts';
import { Visits } from './visits.ts';

/** How long a form waits for follow-up processing, such as the count after a vote closes. */
const FOLLOW_UP_TIMEOUT_MS = 3_000;

/** The redirect target, or a function that derives it from the acknowledgement when something new was created. */
type Next = string | ((done: Acknowledgement) => string);

/** Derives a new command id for when the same form is submitted again with a different choice. */
const nextCommandId = (commandId: string): string => derivedId(commandId, 'chosen again');

const isKeyUsedUp = (error: unknown): boolean =>
  error instanceof Rejection && ['IdempotencyKeyReused', 'BallotAlreadyReceived'].includes(error.name);

/** Such a page shows nothing from before the command. Until it can, it says that the form was saved. */
const withWaitFor = (path: string, { position }: Acknowledgement): string =>
  path.replace(/^[^#]*/, (address) => `${address}${address.includes('?') ? '&' : '?'}waitFor=${position}`);

@Injectable()
export class Forms {
  constructor(
    private readonly commands: Commands,
    private readonly log: LogReader,
    private readonly obligations: Obligations,
    private readonly visits: Visits,
  ) {}

  /**
   * Runs the command and redirects. A user who goes back and resubmits with other values must confirm a second action.
   * @throws Rejection
   */
  async carryOut(command: object, acting: Acting, to: Next): Promise<SeeOther> {
    return this.redirect(await this.commands.run(command, acting), to);
  }

  /** Also runs `sequel`, which saves the user a step. The form has succeeded even if a rule refuses that one. */
  async carryOutWith(
    command: object,
    sequel: object | ((done: Acknowledgement) => object),
    acting: Acting,
    to: Next,
  ): Promise<SeeOther> {
    const done = await this.commands.run(command, acting);
    const commandId = derivedId(acting.commandId, 'sequel');
    const next: object = typeof sequel === 'function' ? sequel(done) : sequel;
    const last = await this.commands.run(next, { ...acting, commandId }).catch((error: unknown) => {
      if (error instanceof Rejection && error.status < 500) return done;
      throw error;
    });
    return this.redirect(last, typeof to === 'string' ? to : to(done));
  }

  /** Whether the form has taken effect already, as after a double tap. A check of its name would then find that name. */
  isRepeat({ commandId }: Acting): boolean {
    return priorOutcomeOf(this.log.findCommand(commandId)).inEffect;
  }

  private async redirect(done: Acknowledgement, to: Next): Promise<SeeOther> {
    const followUp = unlessLagging(this.obligations.settled(done.position, patience(FOLLOW_UP_TIMEOUT_MS)));
    const isShown = await unlessLagging(followUp.then(() => this.visits.waitForViews(done)).then(() => true));
    const path = typeof to === 'string' ? to : to(done);
    return new SeeOther(isShown && this.visits.rebuildProgress() === undefined ? path : withWaitFor(path, done));
  }

  /**
   * Runs a command that replaces the user's previous choice, such as a ballot. Resubmitting the form with another
   * choice needs no confirmation.
   * Only a repeat of the latest choice is ignored as a double tap, so voting yes, no and then yes ends as yes. A secret
   * ballot is always cast anew, because nothing may tell whether it is a repeat.
   */
  async choose(command: object, acting: Acting, to: Next): Promise<SeeOther> {
    let latest = acting.commandId;
    while (priorOutcomeOf(this.log.findCommand(nextCommandId(latest))).inEffect) latest = nextCommandId(latest);
    try {
      return await this.carryOut(command, { ...acting, commandId: latest }, to);
    } catch (error) {
      if (!isKeyUsedUp(error)) throw error;
      return this.choose(command, { ...acting, commandId: nextCommandId(latest) }, to);
    }
  }

  /**
   * Runs the command of an edit form that has an `<ConcurrentEditGuard>`. It detects a conflict by comparing the edited values,
   * not the stream's position, because the stream also changes for unrelated reasons.
   * @param saved the values that the form edits, as of this visit
   * @throws Rejection StreamChanged if those values changed after the form was opened
   */
  edit(
    command: object,
    acting: Acting,
    to: Next,
    { visit, saved }: { visit: Visit; saved: unknown },
  ): Promise<SeeOther> {
    // If the form is outdated, `ifPosition: 0` makes the command fail with StreamChanged. A double tap still succeeds,
    // because resends are recognised before that check.
    const ifPosition = isOutdated(visit, saved) ? 0 : visit.position;
    return this.choose(command, { ...acting, ifPosition }, to);
  }
}
