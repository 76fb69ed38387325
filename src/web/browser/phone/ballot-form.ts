/** Whether a form holds somebody's vote, which is never kept across a lock. The server asks this too. */
export const isBallotForm = (action: string, fields: readonly (readonly [string, unknown])[]): boolean =>
  /\/(provisional-)?ballot$/.test(action) || fields.some(([name]) => /^(choice$|approved\[|rank\.)/.test(name));
