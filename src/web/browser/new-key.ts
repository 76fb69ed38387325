// An idempotency key. Not `randomUUID`, which plain HTTP does not have.
export const newKey = (): string =>
  [...crypto.getRandomValues(new Uint32Array(4))].map((part) => part.toString(36)).join('-');
