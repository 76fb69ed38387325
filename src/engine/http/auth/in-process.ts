// Lets code in this process call a route as a person. The secret is random, and lasts as long as the call.
import { randomUUID } from 'node:crypto';

/** Without a person, it is a visitor. */
export interface InProcessSender {
  readonly person: string | undefined;
}

const senders = new Map<string, InProcessSender>();

export const inProcessSenderOf = (authorization: string): InProcessSender | undefined =>
  senders.size === 0 ? undefined : senders.get(authorization);

/** @param call gets the value for its `Authorization` header */
export async function callAs<T>(person: string | undefined, call: (authorization: string) => Promise<T>): Promise<T> {
  const authorization = `InProcess ${randomUUID()}`;
  senders.set(authorization, { person });
  try {
    return await call(authorization);
  } finally {
    senders.delete(authorization);
  }
}
