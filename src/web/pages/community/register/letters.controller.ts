// Pages that create letters with access codes for imported members who cannot vote online yet.
import { Controller, Res } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { communityRejections, INVITATION_KEY } from '#community';
import { MoveRelinking } from '#community/people/relinking.commands.ts';
import {
  Acting,
  Command,
  Commands,
  Downloads,
  ForLinkedPersons,
  LogReader,
  PublicUrl,
  Secrets,
  SeeOther,
  ServiceClock,
  type Html,
} from '#http';
import { derivedId, instantOf } from '#kernel';
import { runInSteps } from '#runtime';
import { IsText } from '#validation';
import { Pages } from '#web/pages.ts';
import { shareableOriginOf } from '../people/shareable-origin.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { collectLetterStatus, MAX_LETTERS, type Letters } from './letters.ts';
import { LettersPage, PrintableLettersPage } from './letters.page.tsx';

class MakeLetters {
  /** Who to ask for help, as printed in each letter. */
  @IsText(200)
  readonly contact!: string;
}

@Controller('register/letters')
export class LetterPages {
  constructor(
    private readonly commands: Commands,
    private readonly downloads: Downloads,
    private readonly secrets: Secrets,
    private readonly site: PublicUrl,
    private readonly clock: ServiceClock,
    private readonly log: LogReader,
    private readonly pages: Pages,
    private readonly visits: Visits,
  ) {}

  /**
   * Shows who still needs a letter. With `?since=`, it shows the printable letters that this steward has created since
   * that time instead.
   * @param reply omitted when a refused form is shown again
   */
  @Page('')
  async letters(@Visiting() visit: Visit, @Res({ passthrough: true }) reply?: FastifyReply): Promise<Html | SeeOther> {
    const { viewer, isPast, words } = visit;
    const { since, contact } = visit.query;
    if (!viewer.roles.includes('steward')) throw communityRejections.StewardRequired();
    // Never show this page as of a past time. Old codes would be either useless or a security risk.
    if (isPast) return new SeeOther('/register/letters');
    const letters = await this.loadLetterStatus(visit);
    const made = since === undefined ? [] : letters.own.filter(({ madeAt }) => madeAt >= since);
    const { title } = words.register.letters;
    if (made.length === 0 || !reply)
      return this.pages.show(visit, { title, main: LettersPage({ visit, letters, contact }) });
    const site = shareableOriginOf(visit.origin, this.site);
    return this.downloads.make(reply, async ({ takeTurn, pause }) => {
      if (made.length > MAX_LETTERS) await takeTurn();
      const asked = contact ?? visit.name(viewer.person ?? '');
      const main = await PrintableLettersPage({ visit, letters: made, contact: asked, site, pause });
      return this.pages.show(visit, { title, main });
    });
  }

  @Form('', 'letters')
  @ForLinkedPersons()
  async make(
    @Command(MakeLetters) { contact }: MakeLetters,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { without, own } = await this.loadLetterStatus(visit);
    const commandIdFor = (person: string): string => derivedId(acting.commandId, person);
    const letterCreationTimes = (people: readonly string[]): number[] =>
      people.flatMap((person) => this.log.findCommand(commandIdFor(person))?.events.map(({ time }) => time) ?? []);
    // Count the letters that this same form submission has already created. Submitting twice then shows the same
    // letters again, instead of creating the next hundred.
    const before = letterCreationTimes(own.map(({ person }) => person));
    const next = without.slice(0, Math.max(0, MAX_LETTERS - before.length));
    await Promise.all(
      next.map((person) => {
        const command = Object.assign(new MoveRelinking(), { person, byLetter: true });
        return this.commands.run(command, { ...acting, commandId: commandIdFor(person) });
      }),
    );
    await this.visits.waitForViews(this.log.head());
    // Use the events' timestamps too, because the log's clock can be behind this machine's.
    const since = instantOf(Math.min(this.clock.now(), ...before, ...letterCreationTimes(next)));
    return new SeeOther(`/register/letters?${new URLSearchParams({ since, contact })}`);
  }

  private loadLetterStatus({ people, viewer, now }: Visit): Promise<Letters> {
    return runInSteps(collectLetterStatus(people, viewer.person, now, this.secrets.key(INVITATION_KEY)));
  }
}
