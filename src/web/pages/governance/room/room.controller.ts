// Serves the screen for a projector, and takes motions from the floor.
import { Controller } from '@nestjs/common';
import { IsBoolean, IsUUID, ValidateIf } from 'class-validator';
import { shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';
import { renderAlarmLine } from '#web/pages/defence/incidents/alarm-line.tsx';
import { Acting, Command, Commands, ForLinkedPersons, type Html, PublicUrl, SeeOther, toValidatedCommand } from '#http';
import { derivedId } from '#kernel';
import { IsText, Optional } from '#validation';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { DraftProposal, SubmitProposal } from '#governance/proposals/proposal.commands.ts';
import { findVisibleProposal } from '#governance/protocol-status/protocol-status.queries.ts';
import { requireSession } from '../sessions/subject.ts';
import { whyMeetingCannotVoteNow } from '#governance/room/notice.ts';
import { roomRejections } from '#governance/room/rejections.ts';
import { MoveMotion } from '#governance/room/room.commands.ts';
import { MotionPage } from './floor.tsx';
import { isReaderPresent, readRoomTables, titleOfMotion, type RoomProps } from './room.ts';
import { ScreenPage } from './screen.page.tsx';
import { bodyOf, type Body } from '#community';

/** Either a motion's words, or a proposal that has been written already. */
class FilledMotion {
  @IsUUID()
  readonly session!: string;

  @ValidateIf(({ proposal }: FilledMotion) => proposal === undefined)
  @IsText(5_000)
  readonly text?: string;

  @Optional()
  @IsBoolean()
  readonly once?: boolean;

  @Optional()
  @IsUUID()
  readonly proposal?: string;
}

async function loadRoom(visit: Visit): Promise<RoomProps> {
  const tables = await readRoomTables(visit);
  return { visit, tables, meeting: requireSession(visit, tables.sessions) };
}

@Controller('sessions/:session')
export class RoomPages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly site: PublicUrl,
  ) {}

  @Page('screen')
  async screen(@Visiting() visit: Visit): Promise<Html> {
    const room = await loadRoom(visit);
    const address = `${shareableOriginOf(visit.origin, this.site)}/sessions/${room.meeting.key}`;
    const main = ScreenPage({ ...room, address, alarm: await renderAlarmLine(visit) });
    const scripts = visit.isPast ? [] : ['time-left', 'screen'];
    return this.pages.show(visit, { title: room.meeting.title, isBare: true, refreshesItself: true, scripts, main });
  }

  @Page('motions')
  async motion(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const room = await loadRoom(visit);
    const again = findVisibleProposal(room.tables.governance, visit.viewer, visit.query['again'] ?? '');
    if (!visit.refused && (!again || visit.isPast)) return new SeeOther(visit.to(`/sessions/${room.meeting.key}`));
    return this.pages.show(visit, { title: visit.words.room.motion.title, main: MotionPage({ ...room, again }) });
  }

  /** Drafts, submits and moves. Each step has its own command id, so a form that is sent again finishes the rest. */
  @Form('motions', 'motion')
  @ForLinkedPersons()
  async move(
    @Command(FilledMotion) { session, text = '', once = false, proposal: written }: FilledMotion,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const room = await loadRoom(visit);
    // Check first, so that a refused motion leaves no proposal behind.
    const closed = whyMeetingCannotVoteNow(room.meeting, room.tables.rules, visit.now);
    if (closed) throw closed;
    if (!isReaderPresent(room)) throw roomRejections.MoverNotPresent();
    const step = (name: string) => ({ ...acting, commandId: derivedId(acting.commandId, name) });
    const proposal = written ?? (await this.draft(text, once, bodyOf(room.meeting), acting));
    if ((room.tables.governance.proposal.get(proposal)?.state ?? 'draft') === 'draft')
      await this.commands.run(Object.assign(new SubmitProposal(), { proposal }), step('submits it'));
    const motion = Object.assign(new MoveMotion(), { session, proposal });
    return this.forms.carryOut(motion, step('moves it'), `/sessions/${session}#item-${proposal}`);
  }

  private async draft(text: string, once: boolean, decidedBy: Body, acting: Acting): Promise<string> {
    const prose = text.trim();
    const title = titleOfMotion(prose);
    const command = await toValidatedCommand(DraftProposal, {
      title,
      prose,
      decidedBy,
      measure: { kind: 'resolution', once },
    });
    return (await this.commands.run(command, acting)).id as string;
  }
}
