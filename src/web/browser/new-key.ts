// Generates an idempotency key. `randomUUID` is not available over plain HTTP.
export const newIdempotencyKey = (): string =>
  [...crypto.getRandomValues(new Uint32Array(4))].map((part) => part.toString(36)).join('-');
