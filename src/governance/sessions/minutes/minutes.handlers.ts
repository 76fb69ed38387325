// Handlers for commands on minutes and agreements.
import { CommandHandler } from '@nestjs/cqrs';
import { loadCharterAndMembership } from '#community';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { SESSIONS_STREAM } from '../session.events.ts';
import {
  BeginMinutesAfterwards,
  CorrectAgreement,
  CorrectAttendance,
  CorrectSessionItem,
  CorrectSessionTitle,
  EnterPastSession,
  NameSecretary,
  NoteItem,
  ObjectToMinutes,
  RecordAgreement,
  StrikeAgreement,
  TickAgreement,
  WithdrawMinutesObjection,
} from './minutes.commands.ts';
import { loadMinutesContext } from './minutes.context.ts';
import { minutesStream } from './minutes.events.ts';
import { minutesDecider } from './minutes.ts';
import { objectionDecider } from './objection.ts';
import { secretaryDecider } from './secretary.ts';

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

@CommandHandler(EnterPastSession)
export class EnterPastSessionHandler extends DeciderHandler(minutesDecider, EnterPastSession, {
  stream: (_, { newId }) => minutesStream(newId()),
  context: (_, load, act) => loadCharterAndMembership(load, act),
}) {}

@CommandHandler(CorrectAttendance)
export class CorrectAttendanceHandler extends DeciderHandler(minutesDecider, CorrectAttendance, minutesStreams) {}

@CommandHandler(ObjectToMinutes)
export class ObjectToMinutesHandler extends DeciderHandler(objectionDecider, ObjectToMinutes, minutesStreams) {}

@CommandHandler(WithdrawMinutesObjection)
export class WithdrawMinutesObjectionHandler extends DeciderHandler(
  objectionDecider,
  WithdrawMinutesObjection,
  minutesStreams,
) {}

const secretaryStreams: StreamsOf<typeof secretaryDecider> = {
  stream: () => SESSIONS_STREAM,
  async context(command, load, act) {
    const context = await loadMinutesContext(command, load, act);
    return {
      ...context,
      began: context.session?.state === 'never-opened' ? load.positionAt(context.session.beginsAt) : 0,
    };
  },
};

@CommandHandler(NameSecretary)
export class NameSecretaryHandler extends DeciderHandler(secretaryDecider, NameSecretary, secretaryStreams) {}

@CommandHandler(CorrectSessionTitle)
export class CorrectSessionTitleHandler extends DeciderHandler(
  secretaryDecider,
  CorrectSessionTitle,
  secretaryStreams,
) {}

@CommandHandler(CorrectSessionItem)
export class CorrectSessionItemHandler extends DeciderHandler(secretaryDecider, CorrectSessionItem, secretaryStreams) {}

@CommandHandler(BeginMinutesAfterwards)
export class BeginMinutesAfterwardsHandler extends DeciderHandler(
  secretaryDecider,
  BeginMinutesAfterwards,
  secretaryStreams,
) {}
