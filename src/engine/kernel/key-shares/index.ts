// Shamir's secret sharing with given coefficients. Browsers load this too, so it is not in the kernel's index.

/** Constant-time multiplication in GF(2⁸), modulo x⁸ + x⁴ + x³ + x + 1. */
function gfMultiply(a: number, b: number): number {
  let product = 0;
  for (let bit = 0, factor = a; bit < 8; bit += 1) {
    product ^= -((b >> bit) & 1) & factor;
    factor = (factor << 1) ^ (-(factor >> 7) & 0x11b);
  }
  return product;
}

/** The share of a key at `x`, with `x` as its last byte. `coefficients` has as many bytes for each power as the key. */
export function keyShareAt(x: number, key: Uint8Array, coefficients: Uint8Array): Uint8Array<ArrayBuffer> {
  const values = key.map((secret, byte) => {
    let value = 0;
    for (let power = coefficients.length / key.length; power > 0; power -= 1)
      value = gfMultiply(value, x) ^ (coefficients[(power - 1) * key.length + byte] as number);
    return gfMultiply(value, x) ^ secret;
  });
  return Uint8Array.of(...values, x);
}
