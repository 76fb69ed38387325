// Command handlers for neighbours.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, viewerOf } from '#community';
import { logOriginOf } from '#history/proofs';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { AddNeighbour, RecordNeighbourVisit, RemoveNeighbour } from './neighbour.commands.ts';
import { neighbourIdOf, neighbourStream } from './neighbour.events.ts';
import { neighbourDecider, neighbourVisitDecider } from './neighbour.ts';

const stream = ({ neighbour }: { readonly neighbour: string }): string => neighbourStream(neighbour);

function context(_: object, load: Load, { actor, now }: Act) {
  const own = load(charter, CHARTER_STREAM);
  return { viewer: viewerOf(actor, load, now), ownKeyName: logOriginOf(own.status === 'absent' ? '' : own.community) };
}

@CommandHandler(AddNeighbour)
export class AddNeighbourHandler extends DeciderHandler(neighbourDecider, AddNeighbour, {
  stream: ({ publicKey }) => neighbourStream(neighbourIdOf(publicKey)),
  context,
}) {}

@CommandHandler(RemoveNeighbour)
export class RemoveNeighbourHandler extends DeciderHandler(neighbourDecider, RemoveNeighbour, { stream, context }) {}

export const serviceCommands = [handles(neighbourVisitDecider, [RecordNeighbourVisit], { stream })];
