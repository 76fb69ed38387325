// Converts a list's query string into the options of a view's `list`.

/** Renames `cursor` to `after`. */
export const toListOptions = <F extends { readonly cursor?: string }>({
  cursor,
  ...rest
}: F): Omit<F, 'cursor'> & { readonly after?: string } => ({
  ...rest,
  ...(cursor === undefined ? {} : { after: cursor }),
});
