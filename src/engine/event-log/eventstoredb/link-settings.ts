// The metadata of NAMESPACE-events. Resolving a link skips its target's ACL, so whoever reads this stream reads the whole
// log. A new stream has no ACL, and deleting a stream or setting other metadata removes it.
import type { EventStoreDBClient } from '@eventstore/db-client';
import { randomUUID } from 'node:crypto';
import { readMetadata } from './reads.ts';
import type { WireEvent } from './wire.ts';

const ADMINS = '$admins';

export interface StreamSettings {
  /** The revision of the metadata itself. */
  readonly revision: number | 'none';
  readonly truncatedBefore: number | undefined;
  readonly isDeleted: boolean;
  /** Our write has reopened the deleted stream, and the server has yet to hide its old events with a record of its own. */
  readonly isReopening: boolean;
  readonly acl: { readonly $r?: unknown };
  readonly others: object;
}

export async function readSettings(client: EventStoreDBClient, stream: string): Promise<StreamSettings> {
  const { revision, metadata } = await readMetadata(client, stream);
  const { $acl, $tb, reopened, ...others } = metadata;
  // A deleted stream has the largest long here.
  const isDeleted = typeof $tb === 'number' && !Number.isSafeInteger($tb);
  return {
    revision,
    truncatedBefore: typeof $tb === 'number' && !isDeleted ? $tb : undefined,
    isDeleted,
    isReopening: reopened === true && $tb === undefined,
    acl: typeof $acl === 'object' ? { ...$acl } : {},
    others,
  };
}

/** The metadata that lets only admins and the service's user read the stream. It keeps all other settings. */
export function toRestrictingEvent(
  { truncatedBefore, isDeleted, acl, others }: StreamSettings,
  user: string | undefined,
): WireEvent {
  const own = user === undefined ? [ADMINS] : [ADMINS, user];
  const $acl = { $w: own, $mr: own, $mw: own, $d: [ADMINS], ...acl, $r: own };
  const data = JSON.stringify({ ...others, $tb: truncatedBefore, $acl, ...(isDeleted && { reopened: true }) });
  return { id: randomUUID(), type: '$metadata', data, metadata: '{}' };
}
