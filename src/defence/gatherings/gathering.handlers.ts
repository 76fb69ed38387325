// Command handlers for gatherings.
import { CommandHandler } from '@nestjs/cqrs';
import { isKnown, party, partyStream, viewerOf } from '#community';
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
import { organising, planning } from './gathering.ts';

const stream = ({ gathering }: { readonly gathering: string }): string => gatheringStream(gathering);
const context = (_: object, load: Load, { actor, now }: Act) => ({ viewer: viewerOf(actor, load, now) });

function isSite(id: string, load: Load): boolean {
  if (load(placeFold, placeStream(id)).status === 'registered') return true;
  const named = load(party, partyStream(id));
  return isKnown(named) && named.kind === 'facility';
}

const planningContext = (command: PlanGathering, load: Load, act: Act) => ({
  ...context(command, load, act),
  isSiteKnown: command.site === undefined || isSite(command.site, load),
});

@CommandHandler(PlanGathering)
export class PlanGatheringHandler extends DeciderHandler(planning, PlanGathering, {
  stream: (_, act) => gatheringStream(act.newId()),
  context: planningContext,
}) {}

@CommandHandler(ChangeGathering)
export class ChangeGatheringHandler extends DeciderHandler(planning, ChangeGathering, {
  stream,
  context: planningContext,
}) {}

@CommandHandler(CancelGathering)
export class CancelGatheringHandler extends DeciderHandler(organising, CancelGathering, { stream, context }) {}

@CommandHandler(PostAnnouncement)
export class PostAnnouncementHandler extends DeciderHandler(organising, PostAnnouncement, { stream, context }) {}

@CommandHandler(TakeDownAnnouncement)
export class TakeDownAnnouncementHandler extends DeciderHandler(organising, TakeDownAnnouncement, {
  stream,
  context,
}) {}
