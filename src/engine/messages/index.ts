// Texts in the reader's language. English is declared beside the code, and translations are ICU catalogues.
export { readCatalogue, type Catalogue } from './catalogue.ts';
export { lookUpDeclined, markDatives } from './dative.ts';
export { directionOf, dropUnpairedMarks, isolate, splitAtMarks, withoutIsolates } from './direction/index.ts';
export { parsePattern, type ParsedPattern } from './format.ts';
export {
  baseOfLanguage,
  LANGUAGES,
  LOCALES,
  matchAcceptedLanguage,
  matchLanguage,
  type Language,
} from './languages.ts';
export { message, pair, sentence } from './message.ts';
export { packTexts } from './pack.ts';
export { toPlainText, type Link, type Marked, type Part, type Sentence } from './sentence.ts';
export { declaredTexts, translatable } from './translate.ts';
