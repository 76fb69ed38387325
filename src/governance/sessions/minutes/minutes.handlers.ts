// Handlers for commands on minutes and agreements.
import { CommandHandler } from '@nestjs/cqrs';
import { loadCharterAndMembership } from '#community';
import { DeciderHandler } from '#http';
import {
  ApproveMinutes,
  CorrectAgreement,
  EnterPastSession,
  NoteItem,
  RecordAgreement,
  StrikeAgreement,
  TickAgreement,
} from './minutes.commands.ts';
import { loadMinutesContext } from './minutes.context.ts';
import { minutesStream } from './minutes.events.ts';
import { minutesDecider } from './minutes.ts';

const minutesStreams = {
  stream: ({ session }: { readonly session: string }) => minutesStream(session),
  context: loadMinutesContext,
};

@CommandHandler(NoteItem)
export class NoteItemHandler extends DeciderHandler(minutesDecider, NoteItem, minutesStreams) {}

@CommandHandler(RecordAgreement)
export class RecordAgreementHandler extends DeciderHandler(minutesDecider, RecordAgreement, minutesStreams) {}

@CommandHandler(CorrectAgreement)
export class CorrectAgreementHandler extends DeciderHandler(minutesDecider, CorrectAgreement, minutesStreams) {}

@CommandHandler(StrikeAgreement)
export class StrikeAgreementHandler extends DeciderHandler(minutesDecider, StrikeAgreement, minutesStreams) {}

@CommandHandler(TickAgreement)
export class TickAgreementHandler extends DeciderHandler(minutesDecider, TickAgreement, minutesStreams) {}

@CommandHandler(ApproveMinutes)
export class ApproveMinutesHandler extends DeciderHandler(minutesDecider, ApproveMinutes, minutesStreams) {}

@CommandHandler(EnterPastSession)
export class EnterPastSessionHandler extends DeciderHandler(minutesDecider, EnterPastSession, {
  stream: (_, { newId }) => minutesStream(newId()),
  context: (_, load, act) => loadCharterAndMembership(load, act),
}) {}
