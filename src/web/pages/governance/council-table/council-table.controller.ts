// Serves the council's page, and the form that records a vote at its table.
import { Controller } from '@nestjs/common';
import { assertMembersOnly, listCouncillors } from '#community';
import { Acting, Command, Commands, ForLinkedPersons, type Html, SeeOther, toValidatedCommand } from '#http';
import { dayOf, defined, derivedId, msOf } from '#kernel';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { deriveProtocolCode } from '../proposals/proposing/protocol-code.ts';
import { DraftProposal, SubmitProposal } from '#governance/proposals/proposal.commands.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { minutesRejections } from '#governance/sessions/minutes/rejections.ts';
import { sessionRejections } from '#governance/sessions/rejections.ts';
import { RecordCouncilVote } from '#governance/council-table/council-table.commands.ts';
import { checkMarks, whyCouncilTakesNoRecord } from '#governance/sessions/records/meeting.ts';
import { CouncilPage } from './council.page.tsx';
import {
  FilledCouncilVote,
  NEW_QUESTION,
  readMarks,
  toQuestionText,
  toTaskCommand,
  isSameQuestion,
  questionValueOf,
} from './recording.form.ts';
import { RecordingPage } from './recording.page.tsx';
import { loadRecording, type Recording } from './recording.ts';

@Controller()
export class CouncilTablePages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('council')
  async council(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const main = CouncilPage({ visit, tables: await visit.read(protocolStatusView) });
    return this.pages.show(visit, { title: visit.words.councilTable.page.title, main });
  }

  @Page('sessions/:session/council-votes')
  async recording(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    assertMembersOnly(visit.viewer);
    const recording = await loadRecording(visit);
    if (visit.isPast) return new SeeOther(visit.to(`/sessions/${recording.meeting.key}`));
    const { obstacle } = recording;
    const title = visit.words.councilTable.record.title;
    return this.pages.show(visit, {
      title,
      main: RecordingPage(recording),
      ...(obstacle && { status: obstacle.status }),
    });
  }

  /** Each step has its own command id, so a form that is sent again finishes the rest. */
  @Form('sessions/:session/council-votes', 'recording')
  @ForLinkedPersons()
  async record(
    @Command(FilledCouncilVote) filled: FilledCouncilVote,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { session, item, question, who, due } = filled;
    const recording = await loadRecording(visit);
    const { tables, meeting, met, obstacle } = recording;
    // Check first, so that a refused record leaves no proposal behind.
    if (obstacle) throw obstacle;
    const votes = readMarks(filled, met.councillors);
    const fault = checkMarks(votes, met.councillors, listCouncillors(visit.people, visit.now));
    if (fault) throw fault;
    if (item && !recording.item) throw sessionRejections.NoSuchItem();
    if (who && !recording.doers.some(({ id }) => id === who)) throw minutesRejections.DoerIsNoMember();
    if (due && due < dayOf(msOf(meeting.beginsAt), visit.say.timeZone)) throw minutesRejections.DueBeforeSession();
    const chosen = question === NEW_QUESTION ? await this.findOrSubmit(filled, recording, acting) : question;
    const [proposal = '', revision] = chosen.split('/');
    const stated = { proposal, textRevision: Number(revision), session, votes, ...defined({ item }) };
    const command = await toValidatedCommand(RecordCouncilVote, stated);
    const page = `/sessions/${session}${meeting.enteredAt === null ? `#item-${item ?? 'other'}` : '/minutes'}`;
    const step = (name: string): Acting => ({ ...acting, commandId: derivedId(acting.commandId, name) });
    const next = await this.forms.carryOut(command, step('records it'), page);
    const task = toTaskCommand(filled, tables, { proposal, votes });
    return task ? this.forms.carryOut(task, step('gives the task'), page) : next;
  }

  /** The proposal for a typed question, as `questionValueOf` gives it. */
  private async findOrSubmit(
    filled: FilledCouncilVote,
    { visit, tables, met }: Recording,
    acting: Acting,
  ): Promise<string> {
    const { governance } = tables;
    const known = [...governance.tableVote.scan({ session: filled.session })]
      .filter(({ item, state }) => (item ?? undefined) === filled.item || state === 'taken-back')
      .map(({ proposal }) => governance.proposal.require(proposal))
      .find((row) => isSameQuestion(filled, row));
    if (known) return questionValueOf(known);
    const text = toQuestionText(filled, (title) => deriveProtocolCode(governance, title, acting.commandId));
    const fault = whyCouncilTakesNoRecord(met, listCouncillors(visit.people, visit.now), text.measure.kind);
    if (fault) throw fault;
    const { id: proposal } = await this.commands.run(await toValidatedCommand(DraftProposal, text), acting);
    const commandId = derivedId(acting.commandId, 'submits it');
    await this.commands.run(Object.assign(new SubmitProposal(), { proposal }), { ...acting, commandId });
    return questionValueOf({ key: proposal as string, textRevision: 1 });
  }
}
