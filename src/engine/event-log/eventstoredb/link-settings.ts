// The metadata of NAMESPACE-events. Resolving a link skips its target's ACL, so whoever reads this stream reads the whole
// log. A new stream has no ACL, and deleting a stream or setting other metadata removes it.
import type { EventStoreDBClient } from '@eventstore/db-client';
import { randomUUID } from 'node:crypto';
import { readMetadata } from './reads.ts';
import type { WireEvent } from './wire.ts';

const ADMINS = '$admins';

interface StreamSettings {
  /** The revision of the metadata itself. */
  readonly revision: number | 'none';
  readonly truncatedBefore: number | undefined;
  readonly acl: { readonly $r?: unknown };
  readonly others: object;
}

export async function readSettings(client: EventStoreDBClient, stream: string): Promise<StreamSettings> {
  const { revision, metadata } = await readMetadata(client, stream);
  const { $acl, $tb, ...others } = metadata;
  return {
    revision,
    // A deleted stream has the largest long here.
    truncatedBefore: typeof $tb === 'number' && Number.isSafeInteger($tb) ? $tb : undefined,
    acl: typeof $acl === 'object' ? { ...$acl } : {},
    others,
  };
}

/** The metadata that lets only admins and the service's user read the stream. It keeps all other settings. */
export function toRestrictingEvent(
  { truncatedBefore, acl, others }: StreamSettings,
  user: string | undefined,
): WireEvent {
  const own = user === undefined ? [ADMINS] : [ADMINS, user];
  const $acl = { $w: own, $mr: own, $mw: own, $d: [ADMINS], ...acl, $r: own };
  const data = JSON.stringify({ ...others, $tb: truncatedBefore, $acl });
  return { id: randomUUID(), type: '$metadata', data, metadata: '{}' };
}
