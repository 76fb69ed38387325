import { CommandHandler } from '@nestjs/cqrs';
import { isKnownParty, party, partyStream, loadViewer } from '#community';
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

const streamForCommand = ({ gathering }: { readonly gathering: string }): string => gatheringStream(gathering);
const loadOrganiserContext = (_: object, load: Load, { actor, now }: Act) => ({ viewer: loadViewer(actor, load, now) });

function isKnownPlaceOrFacility(id: string, load: Load): boolean {
  if (load(placeFold, placeStream(id)).status === 'registered') return true;
  const named = load(party, partyStream(id));
  return isKnownParty(named) && named.kind === 'facility';
}

const loadPlanningContext = (command: PlanGathering, load: Load, act: Act) => ({
  ...loadOrganiserContext(command, load, act),
  isSiteKnown: command.site === undefined || isKnownPlaceOrFacility(command.site, load),
});

@CommandHandler(PlanGathering)
export class PlanGatheringHandler extends DeciderHandler(planGatheringDecider, PlanGathering, {
  stream: (_, act) => gatheringStream(act.newId()),
  context: loadPlanningContext,
}) {}

@CommandHandler(ChangeGathering)
export class ChangeGatheringHandler extends DeciderHandler(planGatheringDecider, ChangeGathering, {
  stream: streamForCommand,
  context: loadPlanningContext,
}) {}

@CommandHandler(CancelGathering)
export class CancelGatheringHandler extends DeciderHandler(organiseGatheringDecider, CancelGathering, {
  stream: streamForCommand,
  context: loadOrganiserContext,
}) {}

@CommandHandler(PostAnnouncement)
export class PostAnnouncementHandler extends DeciderHandler(organiseGatheringDecider, PostAnnouncement, {
  stream: streamForCommand,
  context: loadOrganiserContext,
}) {}

@CommandHandler(TakeDownAnnouncement)
export class TakeDownAnnouncementHandler extends DeciderHandler(organiseGatheringDecider, TakeDownAnnouncement, {
  stream: streamForCommand,
  context: loadOrganiserContext,
}) {}
