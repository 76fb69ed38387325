// Serves the page on which a councillor vouches for a meeting's votes.
import { Controller } from '@nestjs/common';
import { IsObject, IsUUID } from 'class-validator';
import { assertMembersOnly } from '#community';
import { Acting, Command, ForLinkedPersons, type Html, SeeOther, toValidatedCommand } from '#http';
import { derivedId, Rejection } from '#kernel';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { readRoomTables } from '../room/room.ts';
import { requireSession } from '../sessions/subject.ts';
import { ConfirmCouncilVote } from '#governance/council-table/council-table.commands.ts';
import { vouchingPath } from './records.ts';
import { renderVouchingPage } from './vouching.page.tsx';

class FilledVouching {
  @IsUUID()
  readonly session!: string;

  /** The id of each record that was shown, by its proposal. */
  @IsObject()
  readonly records!: Readonly<Record<string, unknown>>;
}

@Controller('sessions/:session/council-votes/confirmation')
export class VouchingPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async show(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const tables = await readRoomTables(visit);
    const main = await renderVouchingPage({ visit, tables, meeting: requireSession(visit, tables.sessions) });
    return this.pages.show(visit, { title: visit.words.councilTable.check, main });
  }

  /** One refusal does not stop the other records. */
  @Form('', 'show')
  @ForLinkedPersons()
  async confirm(@Command(FilledVouching) { session, records }: FilledVouching, @Acting() acting: Acting) {
    let next = new SeeOther(vouchingPath(session));
    let refusal: Rejection | undefined;
    for (const [proposal, record] of Object.entries(records)) {
      const command = await toValidatedCommand(ConfirmCouncilVote, { proposal, record });
      const commandId = derivedId(acting.commandId, proposal);
      try {
        next = await this.forms.carryOut(command, { ...acting, commandId }, vouchingPath(session));
      } catch (error) {
        if (!(error instanceof Rejection)) throw error;
        refusal ??= error;
      }
    }
    if (refusal) throw refusal;
    return next;
  }
}
