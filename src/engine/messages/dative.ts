// Declines the German stand-ins for a name that the reader may not see: "von {name}" gives "von einem Mitglied".
const BEFORE_DATIVE = /\b(von|mit|bei|zu|laut|gegenüber) (<\w+>)?\{(?=\w+\})/gi;
/** The word that takes an ending, in a stand-in that is alone or in a list. */
const STAND_IN = /(^|, | und )(jemand(?=$|, | und )|ein(?= Mitglied\b| Partner von außen)|eine(?= unserer Anlagen))/g;

/** Renames the placeholders that follow such a preposition, for `lookUpDeclined`. */
export const markDatives = (pattern: string): string => pattern.replace(BEFORE_DATIVE, '$&dative_');

export function lookUpDeclined<T>(name: string, lookUp: (name: string) => T): T | string {
  const value = lookUp(name.replace(/^(dative_)+/, ''));
  if (typeof value !== 'string' || !name.startsWith('dative_')) return value;
  return value.replace(STAND_IN, (word) => word + (word.endsWith('eine') ? 'r' : 'em'));
}
