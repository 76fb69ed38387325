// Reads caught errors. It avoids `instanceof`, because errors from built-in modules may belong to another realm.

function textIn(error: unknown, property: string): string | undefined {
  const value: unknown = typeof error === 'object' && error !== null && Reflect.get(error, property);
  return typeof value === 'string' ? value : undefined;
}

/** The code of a system error, such as 'ENOENT'. */
export const errorCodeOf = (error: unknown): string | undefined => textIn(error, 'code');

export const errorMessageOf = (error: unknown): string => textIn(error, 'message') ?? String(error);
