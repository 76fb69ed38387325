// Reads NAMESPACE-events as a subscriber would, and says what it should hold.
import { StreamNotFoundError, type EventStoreDBClient, type ResolvedEvent } from '@eventstore/db-client';
import type { LogReader } from '#event-log';
import { everything } from '../contract/requests.ts';
import { until } from './until.ts';

type Log = Pick<LogReader, 'readAll'> & { readonly namespace: string };

export const positionsInEffect = (log: Log): number[] =>
  everything(log).flatMap((event) => (event.void ? [] : [event.position]));

export const positionOfLink = ({ link }: ResolvedEvent): number => (link!.metadata as { position: number }).position;

export async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

export async function readLinks(client: EventStoreDBClient, namespace: string): Promise<ResolvedEvent[]> {
  try {
    return await collect(client.readStream(`${namespace}-events`, { resolveLinkTos: true }));
  } catch (error) {
    if (error instanceof StreamNotFoundError) return [];
    throw error;
  }
}

/** The positions in the links, once they have reached the log's last event that took effect. */
export async function linkedPositions(client: EventStoreDBClient, log: Log): Promise<number[]> {
  const last = positionsInEffect(log).at(-1)!;
  let positions: number[] = [];
  await until(async () => {
    positions = (await readLinks(client, log.namespace)).map(positionOfLink);
    return positions.includes(last);
  }, `the link of position ${last}`);
  return positions;
}
