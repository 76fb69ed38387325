/** Whether a text shows nothing: it has only spaces, control codes, fillers, direction marks and the like. */
export const isBlank = (text: string): boolean =>
  !/[^\s\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}\u2800]/u.test(text);
