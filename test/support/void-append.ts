// Writes a void append with the raw client, as a replica does that loses a race against another.
import { NO_STREAM } from '@eventstore/db-client';
import { randomUUID } from 'node:crypto';
import { encodeAppend } from '#engine/event-log/append-encoding.ts';
import { connect, disconnect } from '#engine/event-log/eventstoredb/connection.ts';
import { addTrace, toClientEvent, toWireEvents } from '#engine/event-log/eventstoredb/wire.ts';
import type { AppendRequest, EventLog } from '#event-log';
import { systemClock } from '#kernel';
import { until } from './until.ts';

type Wanted = Pick<AppendRequest, 'stream' | 'events' | 'metadata'> & { readonly commandId?: string };

/** The events go to the end of their stream, which must have no foreign ones. Resolves once `log` shows them as void. */
export async function appendVoid(
  { connectionString }: { readonly connectionString: string },
  log: EventLog,
  { stream, events, metadata, commandId = randomUUID() }: Wanted,
): Promise<void> {
  const expected = log.streamHead(stream)?.revision ?? 'none';
  const guards = [{ stream: 'log-opened', revision: 'none' as const }];
  const encoded = encodeAppend({ stream, expected, events, guards, commandId, attempt: 0, metadata });
  const client = connect(connectionString);
  try {
    await client.appendToStream(
      `${log.namespace}.${stream}`,
      toWireEvents(addTrace(encoded, undefined), systemClock).map(toClientEvent),
      { expectedRevision: expected === 'none' ? NO_STREAM : BigInt(expected) },
    );
  } finally {
    await disconnect(client);
  }
  await until(() => log.findCommand(commandId)?.events.every((event) => event.void) ?? false, 'the void append');
}
