// The error for malformed rows in a file that SQLite's own checks consider intact.

export class RowsDamaged extends Error {
  constructor(cause: Error) {
    super(`rows make no sense: ${cause.message}`, { cause });
    this.name = 'RowsDamaged';
  }
}

/** The errors that reading malformed rows causes: missing values, numbers out of range and invalid JSON. */
const MALFORMED_ROW_ERRORS: readonly string[] = ['TypeError', 'RangeError', 'SyntaxError'];

/**
 * Runs a read, and reports the errors that malformed rows cause as RowsDamaged. SQLite's own errors pass through.
 * Validate the read's arguments first, because a bug in them would be reported as damage too.
 * @throws RowsDamaged
 */
export function withRowDamageDetection<R>(read: () => R): R {
  try {
    return read();
  } catch (error) {
    // Avoid `instanceof`, because errors from built-in modules may belong to another realm.
    if (MALFORMED_ROW_ERRORS.includes((error as Error).name)) throw new RowsDamaged(error as Error);
    throw error;
  }
}
