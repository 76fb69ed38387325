// Says what the EventStoreDB client's errors mean, so that an operator is sent to the real cause.
import { LogUnavailable } from '../errors.ts';

/** gRPC's status codes. The client's error classes do not tell a missing right from a wrong password. */
export const PERMISSION_DENIED = 7;
export const UNAVAILABLE = 14;
const UNAUTHENTICATED = 16;

/** Node's reasons for rejecting a certificate all have this word. gRPC wraps them in a text of its own. */
const CERTIFICATE_FAULT = /(?:^|Error: |error: )((?:(?![Ee]rror: ).)*?certificate.*?)(?:;|\. Resolution note|$)/;

/** OpenSSL's reasons for an answer that is not TLS. */
const NOT_TLS = /wrong version number|packet length too long/;
/** A node with TLS hangs up on a client without it. So does a proxy whose node is down. */
const HUNG_UP = /Last error: (Failed to connect|.*(ECONNRESET|EPIPE))/;

export const EXPECTS_TLS = 'the cluster uses TLS; remove tls=false from the connection string';

const MAY_NOT_READ =
  'may not read $all, which is for members of $admins unless the cluster’s access rules say otherwise, or may not read the namespace’s streams';

export const hasCode = (error: unknown, code: number): boolean =>
  typeof error === 'object' && error !== null && 'code' in error && error.code === code;

/**
 * Says why the cluster and this service refuse each other, or returns undefined for any other error. A refused call has
 * had no effect, and only an operator can put things right.
 * @param act what the call tried, such as `write to STREAM`; by default, to read the log
 */
export function describeRefusal(error: unknown, act?: string): string | undefined {
  if (hasCode(error, UNAUTHENTICATED))
    return 'the cluster does not accept the user name or password in the connection string; correct it and start again';
  if (hasCode(error, PERMISSION_DENIED)) {
    const denied = act === undefined ? MAY_NOT_READ : `may not ${act}; grant that right in the cluster`;
    return `the user of the connection string ${denied}`;
  }
  if (!hasCode(error, UNAVAILABLE) || !(error instanceof Error)) return undefined;
  if (error.message === EXPECTS_TLS) return EXPECTS_TLS;
  if (NOT_TLS.test(error.message))
    return 'the cluster answers without TLS; check the port, or add tls=false to the connection string if it runs insecurely';
  const fault = CERTIFICATE_FAULT.exec(error.message)?.[1];
  return (
    fault &&
    `the cluster’s certificate is not trusted (${fault.trim()}); it must be valid for the host in the connection string, and tlsCAFile there must name its authority`
  );
}

/**
 * Describes a client error. They are all named 'Error', and some have no message.
 * @param act as for `describeRefusal`
 */
export function describeClientError(error: unknown, act?: string): string {
  const refusal = describeRefusal(error, act);
  if (refusal !== undefined) return refusal;
  if (!(error instanceof Error)) return String(error);
  // If the host was left out, a part of the password may have been taken for it.
  if (error.message.includes('Name resolution failed')) return 'the name of the cluster’s host cannot be resolved';
  if (error.message.includes('ECONNREFUSED'))
    return 'nothing answers at the cluster’s address; start EventStoreDB, or check the host and port in the connection string';
  if (HUNG_UP.test(error.message))
    return 'the cluster closes the connection at once; if it uses TLS, the connection string must not say tls=false';
  const type = 'type' in error && typeof error.type === 'string' ? error.type : '';
  return [type, error.message].filter((part) => part !== '').join(': ') || error.name;
}

/** An append failed for a reason that `describeRefusal` names. */
export class WriteRefused extends LogUnavailable {}
