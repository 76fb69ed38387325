// What somebody has sent by a form: it is carried out, and leads on when pages show what came of it.
import { Injectable } from '@nestjs/common';
import { Commands, LogReader, Obligations, SeeOther, type Acknowledgement, type Acting } from '#http';
import { derivedId, Rejection } from '#kernel';
import { rememberedIn } from '#runtime';
import { isOutdated } from './kit/editing.tsx';
import type { Visit } from './visit.ts';
import { Visits } from './visits.ts';

/** How long a form waits for what follows from it, such as the count after a vote is closed. In ms. */
const CONSEQUENCES = 3_000;

/** The page to go on with. For something new, it is found from the acknowledgement. */
type Next = string | ((done: Acknowledgement) => string);

/** The id for the next choice that is sent with the same form. */
const idAfter = (commandId: string): string => derivedId(commandId, 'chosen again');

@Injectable()
export class Forms {
  constructor(
    private readonly commands: Commands,
    private readonly log: LogReader,
    private readonly obligations: Obligations,
    private readonly visits: Visits,
  ) {}

  /** Somebody who goes back and sends the form with other values is asked whether they mean a second act. @throws Rejection */
  async carryOut(command: object, acting: Acting, to: Next): Promise<SeeOther> {
    const done = await this.commands.run(command, acting);
    await this.obligations.settled(done.position, CONSEQUENCES);
    await this.visits.shown(done);
    return new SeeOther(typeof to === 'string' ? to : to(done));
  }

  /**
   * For a choice that replaces the one before, such as a ballot: going back and choosing again needs no question.
   * Only the form's latest choice counts as a double tap, so yes, no and yes again ends as yes.
   */
  async choose(command: object, acting: Acting, to: Next): Promise<SeeOther> {
    let latest = acting.commandId;
    while (rememberedIn(this.log.findCommand(idAfter(latest))).inEffect) latest = idAfter(latest);
    try {
      return await this.carryOut(command, { ...acting, commandId: latest }, to);
    } catch (error) {
      if (!(error instanceof Rejection && error.name === 'IdempotencyKeyReused')) throw error;
      return this.carryOut(command, { ...acting, commandId: idAfter(latest) }, to);
    }
  }

  /**
   * For a form with `<Editing>`. It compares the edited values, because their stream also changes for other reasons.
   * @param saved what the form edits, as of the visit @throws Rejection StreamChanged if that has changed meanwhile
   */
  edit(
    command: object,
    acting: Acting,
    to: Next,
    { visit, saved }: { visit: Visit; saved: unknown },
  ): Promise<SeeOther> {
    // An outdated form gets a condition that cannot hold. A double tap is recognised before conditions are checked.
    const ifPosition = isOutdated(visit, saved) ? 0 : visit.position;
    return this.choose(command, { ...acting, ifPosition }, to);
  }
}
