// Connection strings mean what they mean to the client, and what cannot work is refused.
import { parseConnectionString as parseAsClient } from '@eventstore/db-client/dist/Client/parseConnectionString.js';
import { expect, test } from '@jest/globals';
import { parseConnectionString } from '#engine/event-log/connection-string';
import { describeClientError } from '#engine/event-log/eventstoredb/client-errors.ts';

test.each([
  'esdb://db',
  'esdb://db:2114/',
  'esdb://db1:2113/,db2:2113/?gossipTimeout=-1',
  'esdb://db_1:2113,10.0.0.2,db-3.example:2115/?tls=false',
  'esdb+discover://ada:p%40ss%3A%25@db.example:2113?nodePreference=ReadOnlyReplica&gossipTimeout=3',
  'esdb://ada@town.example:a/b?c#d&e,f=g+h@db?TLS_CA_FILE=/home/ada@town/c%20a.crt&connectionName=yard',
  'esdb://db?userCertFile=a.crt&userKeyFile=a.key&keepAliveInterval=-1&keepAliveTimeout=5000&tlsVerifyCert=true',
  'esdb://db?defaultDeadline=100&maxDiscoverAttempts=3&discoveryInterval=50&throwOnAppendFailure=true',
])('%s is read as the client reads it', (text) => {
  const { hosts, credentials, options, warnings } = parseConnectionString(text);
  expect({ hosts, defaultCredentials: credentials, ...options }).toEqual(parseAsClient(text));
  expect(warnings).toEqual([]);
});

test.each([
  ['ada:p@ss@db', '%40'],
  ['ada:p@s?s=1@db', '%40'],
  ['ada:p:ss@db', '%3A'],
  ['ada:100%@db', '%25'],
  ['ada:12passdb', 'not of the form'],
  ['db:99999', 'not of the form'],
  ['db?tls=no', 'true or false for tls'],
  ['db?tls=true?gossipTimeout=3', '& between options'],
  ['db?defaultDeadline=0', 'at least 1 for defaultDeadline'],
  ['db?nodePreference=master', 'one of leader'],
  ['db?userKeyFile=a.key', 'both userCertFile and userKeyFile'],
])('esdb://%s is refused, with advice', (text, advice) => {
  expect(() => parseConnectionString(`esdb://${text}`)).toThrow(advice);
});

test.each([
  ['esdb://db?tls=true&tlsCA=ca.crt', 'option 2 is unknown'],
  ['esdb://db?tlsVerifyCert=false', 'certificates are always checked'],
  ['esdb://db?throwOnAppendFailure=false', 'throwOnAppendFailure'],
  ['esdb://ada:p:ss@db?tls=false', 'the password'],
  ['esdb://db:2113/town', 'the path'],
  ['esdb+discover://db1,db2', 'every host after the first'],
])('%s works, with a warning', (text, warning) => {
  expect(parseConnectionString(text).warnings).toEqual([expect.stringContaining(warning)]);
});

test('a host that cannot be resolved is not named, since it may be the end of a password', () => {
  const error = new Error('14 UNAVAILABLE: Name resolution failed for target dns:ssword:2113');
  expect(describeClientError(error)).toBe('the name of the cluster’s host cannot be resolved');
});
