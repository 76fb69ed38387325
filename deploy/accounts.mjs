// Creates the accounts `biolithic` and `reports` on an EventStoreDB cluster, and closes our streams to all others.
// It REPLACES the whole cluster's default rights. Read "Accounts" in docs/eventstoredb.md first.
import { EventStoreDBClient, jsonEvent } from '@eventstore/db-client';
import { readFileSync } from 'node:fs';
const { LEADER, ADMIN_PASSWORD, SERVICE_PASSWORD, REPORTS_PASSWORD, NODE_EXTRA_CA_CERTS: CA } = process.env;

/** The service's account. If it has one already, enter that name. */
const service = 'biolithic';
/** `NAMESPACE-events`. */
const links = 'biolithic-events';
/** Add other applications' users. All of them can read, write and truncate our streams. */
const writers = ['$admins', service];

const authorization = `Basic ${Buffer.from(`admin:${ADMIN_PASSWORD}`).toString('base64')}`;
for (const [loginName, password] of [
  [service, SERVICE_PASSWORD],
  ['reports', REPORTS_PASSWORD],
]) {
  if (!password) throw new Error(`${loginName} needs a password`);
  const { ok, status } = await fetch(`https://${LEADER}/users`, {
    method: 'POST',
    headers: { authorization, 'content-type': 'application/json' },
    body: JSON.stringify({ loginName, fullName: loginName, password, groups: [] }),
  });
  if (status === 409) console.log(`${loginName} exists, and keeps its password`);
  else if (!ok) throw new Error(`${loginName} was not created: ${status}`);
}
const client = new EventStoreDBClient({ endpoint: LEADER }, CA ? { rootCertificate: readFileSync(CA) } : {}, {
  username: 'admin',
  password: ADMIN_PASSWORD,
});
const $userStreamAcl = { $r: writers, $w: writers, $mr: writers, $mw: writers, $d: ['$admins'] };
await client.appendToStream('$settings', jsonEvent({ type: 'update-default-acl', data: { $userStreamAcl } }));
for (const [stream, readers] of [
  ['$all', [service]],
  [links, [service, 'reports']],
]) {
  const { metadata } = await client.getStreamMetadata(stream);
  const readRoles = [...new Set(['$admins', metadata?.acl?.readRoles ?? [], readers].flat())];
  await client.setStreamMetadata(stream, { ...metadata, acl: { ...metadata?.acl, readRoles } });
}
process.exit();
