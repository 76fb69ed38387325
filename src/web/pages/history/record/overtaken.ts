// Recognises a form that was refused because somebody else was faster, and says what they did.
import { Injectable } from '@nestjs/common';
import { SESSIONS_STREAM } from '#governance';
import { isUuid, type Rejection } from '#kernel';
import { toPlainText } from '#messages';
import type { Overtaken } from '#web/overtaken.ts';
import type { Visit } from '#web/visit.ts';
import { RecordReader } from '#history/record/record.service.ts';
import { groupEntries } from './entry-groups.ts';
import { createEventDescriber } from './sentences.ts';

/** The refusals that mean that the matter has moved on. Any other refusal has a reason that the reader needs to know. */
export const MOVED_ON: ReadonlySet<string> = new Set(
  [
    ['InvitationNotOpen', 'NotAnApplicant', 'NoSuchImport', 'ErasureNotRequested', 'AlreadyErased'],
    ['SuspendedAlready', 'NoSuspensionMoved', 'NotSuspended', 'NothingToAppeal'],
    ['RelinkingUnderWay', 'NoRelinking', 'StrikingUnderWay', 'NoStriking'],
    ['WrongPhase', 'NoLongerWithdrawable', 'AlreadyConcluded', 'AmendmentSettled', 'CommentIsHidden', 'NoAppeal'],
    ['RollLiesOpen', 'ObjectionIsSettled', 'ClaimIsSettled', 'NoHandsAwaited', 'DisputeSettled', 'CaseClosed'],
    ['SessionIsOpen', 'NoSuchSession'],
    ['NoSuchOffer', 'RequestSettled', 'RequestBeingAnswered', 'MatterResolvedAlready'],
    ['CorrectionSettled', 'NoDifferenceWaiting', 'NoOpenDifference', 'NothingWaitsOnRun', 'RunStruckOut'],
    ['IncidentOver', 'OnHoldAlready', 'HoldOver', 'GatheringOver'],
    ['StoryAlreadyPublished', 'LivePageAlreadyOpen'],
  ].flat(),
);

/** An older command may not be the cause: an offer, for one, also ends by expiring. */
const JUST_NOW_MS = 60 * 60_000;

@Injectable()
export class OvertakenInRecord implements Overtaken {
  constructor(private readonly record: RecordReader) {}

  async describe(visit: Visit, { name, stream }: Rejection): Promise<string | undefined> {
    if (stream === undefined || !MOVED_ON.has(name)) return undefined;
    // A meeting is refused this for the state of a proposal, which no command on the meeting explains.
    if (name === 'WrongPhase' && stream === SESSIONS_STREAM) return undefined;
    const [group] = groupEntries(await this.record.readLatestCommand(visit.viewer, stream, visit.position));
    if (!group) return undefined;
    const [{ actor, time }] = group.main;
    if (actor === visit.viewer.person || visit.say.now - time >= JUST_NOW_MS) return undefined;
    // Many things share a stream, such as all meetings or a lot's offers, so the command must be about this one.
    const subject = Object.values(visit.params).findLast(isUuid);
    if (subject === undefined || !JSON.stringify([stream, group.main]).includes(subject)) return undefined;
    const tell = await createEventDescriber(visit);
    return group.main.map((event) => toPlainText(tell(event))).join(' ');
  }
}
