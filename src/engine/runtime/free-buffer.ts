// Frees a buffer now, instead of at some later garbage collection.

/** Nobody may use the buffer afterwards. One that shares its memory with others is left alone. */
export function freeBuffer({ buffer, length }: Buffer): void {
  if (buffer instanceof ArrayBuffer && buffer.byteLength === length) buffer.transfer(0);
}
