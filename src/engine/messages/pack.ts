// Packs translated texts for a browser script. Patterns are parsed here, so that the script needs no parser.
import { readCatalogue } from './catalogue.ts';
import { parsePattern } from './format.ts';
import { LOCALES, type Language } from './languages.ts';
import { asMessage } from './message.ts';
import { mapTexts } from './translate.ts';

/** Returns JSON for `unpackTexts`. */
export function packTexts(prefix: string, english: object, language: Language): string {
  const catalogue = readCatalogue(language);
  const texts = mapTexts(english, prefix, {
    plain: ([key, text]) => catalogue[key] ?? text,
    withArguments([[key, pattern] = ['', '']], build) {
      if (build !== asMessage) throw new Error(`${key}: a browser script can use only strings and message().`);
      return { parsed: parsePattern(catalogue[key] ?? pattern), locale: LOCALES[key in catalogue ? language : 'en'] };
    },
  });
  return JSON.stringify(texts);
}
