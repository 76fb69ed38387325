// Lets people search for a lot as its label spells it. This file imports nothing, because the yard's script uses it too.

/** The word before the number, in each language. */
const LABEL_WORD = /^(?:lot|lote|posten)\s+(?=[0-9a-f]{4}[\s-]*[0-9a-f]{4}$)/i;

/** Turns `Lot 07b3 3f8d` into `07b3 3f8d`. Any other search is only trimmed. */
export const withoutLabelWord = (typed: string): string => typed.trim().replace(LABEL_WORD, '');
