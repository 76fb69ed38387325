// The access keys that have not been revoked. The view has nothing of their secrets.
import { instantOf, type AccessKeyKind } from '#kernel';
import { oneOf, temporal, view } from '#runtime';
import type { AccessKeyEvent } from './access-key.ts';

export const accessKeysView = view<AccessKeyEvent>()({
  name: 'access-keys',
  version: 4,
  tables: {
    /** `lastUsedAt` is the first use on the last day on which the key was used. */
    credential: temporal({
      kind: oneOf<AccessKeyKind>(),
      name: 'text',
      readsCustody: 'boolean',
      readsDefence: 'boolean',
      site: 'text?',
      createdBy: 'text',
      createdAt: 'instant',
      takenOverBy: 'text?',
      endsAt: 'instant?',
      lastUsedAt: 'instant?',
    }),
  },
  project: {
    AccessKeyCreated: (
      { data: { accessKey, kind, name, readsCustody = false, readsDefence = false, site = null }, actor, time },
      rows,
    ) =>
      rows.credential.open(accessKey, {
        kind,
        name,
        readsCustody,
        readsDefence,
        site,
        createdBy: actor,
        createdAt: instantOf(time),
        takenOverBy: null,
        endsAt: null,
        lastUsedAt: null,
      }),
    AccessKeyEndScheduled: ({ data: { accessKey, endsAt } }, rows) => rows.credential.change(accessKey, { endsAt }),
    AccessKeyTakenOver: ({ data, actor }, rows) =>
      rows.credential.change(data.accessKey, { takenOverBy: actor, endsAt: null }),
    AccessKeyRevoked: ({ data }, rows) => rows.credential.close(data.accessKey),
    AccessKeyUsed({ data: { accessKey }, time }, rows) {
      // A last use can reach the log just after the revocation.
      if (rows.credential.current(accessKey)) rows.credential.change(accessKey, { lastUsedAt: instantOf(time) });
    },
  },
});
