// Command handlers for gatherings.
import { CommandHandler } from '@nestjs/cqrs';
import { isKnownParty, party, partyStream, viewerOf } from '#community';
import { placeFold, placeStream } from '#custody';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import {
  CancelGathering,
  ChangeGathering,
  PlanGathering,
  PostAnnouncement,
  TakeDownAnnouncement,
} from './gathering.commands.ts';
import { gatheringStream } from './gathering.events.ts';
import { organiseGatheringDecider, planGatheringDecider } from './gathering.ts';

const stream = ({ gathering }: { readonly gathering: string }): string => gatheringStream(gathering);
const context = (_: object, load: Load, { actor, now }: Act) => ({ viewer: viewerOf(actor, load, now) });

function isSite(id: string, load: Load): boolean {
  if (load(placeFold, placeStream(id)).status === 'registered') return true;
  const named = load(party, partyStream(id));
  return isKnownParty(named) && named.kind === 'facility';
}

const planningContext = (command: PlanGathering, load: Load, act: Act) => ({
  ...context(command, load, act),
  isSiteKnown: command.site === undefined || isSite(command.site, load),
});

@CommandHandler(PlanGathering)
export class PlanGatheringHandler extends DeciderHandler(planGatheringDecider, PlanGathering, {
  stream: (_, act) => gatheringStream(act.newId()),
  context: planningContext,
}) {}

@CommandHandler(ChangeGathering)
export class ChangeGatheringHandler extends DeciderHandler(planGatheringDecider, ChangeGathering, {
  stream,
  context: planningContext,
}) {}

@CommandHandler(CancelGathering)
export class CancelGatheringHandler extends DeciderHandler(organiseGatheringDecider, CancelGathering, {
  stream,
  context,
}) {}

@CommandHandler(PostAnnouncement)
export class PostAnnouncementHandler extends DeciderHandler(organiseGatheringDecider, PostAnnouncement, {
  stream,
  context,
}) {}

@CommandHandler(TakeDownAnnouncement)
export class TakeDownAnnouncementHandler extends DeciderHandler(organiseGatheringDecider, TakeDownAnnouncement, {
  stream,
  context,
}) {}
