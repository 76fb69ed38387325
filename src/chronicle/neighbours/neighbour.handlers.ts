import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, loadViewer } from '#community';
import { logOriginName } from '#history/proofs';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { AddNeighbour, RecordNeighbourVisit, RemoveNeighbour } from './neighbour.commands.ts';
import { neighbourIdOf, neighbourStream } from './neighbour.events.ts';
import { neighbourDecider, neighbourVisitDecider } from './neighbour.ts';

const streamForCommand = ({ neighbour }: { readonly neighbour: string }): string => neighbourStream(neighbour);

function loadStewardContext(_: object, load: Load, { actor, now }: Act) {
  const own = load(charter, CHARTER_STREAM);
  return {
    viewer: loadViewer(actor, load, now),
    ownKeyName: logOriginName(own.status === 'absent' ? '' : own.community),
  };
}

@CommandHandler(AddNeighbour)
export class AddNeighbourHandler extends DeciderHandler(neighbourDecider, AddNeighbour, {
  stream: ({ publicKey }) => neighbourStream(neighbourIdOf(publicKey)),
  context: loadStewardContext,
}) {}

@CommandHandler(RemoveNeighbour)
export class RemoveNeighbourHandler extends DeciderHandler(neighbourDecider, RemoveNeighbour, {
  stream: streamForCommand,
  context: loadStewardContext,
}) {}

export const serviceCommands = [handles(neighbourVisitDecider, [RecordNeighbourVisit], { stream: streamForCommand })];
