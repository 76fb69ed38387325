// Writes the English texts to src/locales/en.json, for translators. The service never reads that file.
import { writeFileSync } from 'node:fs';
import { englishCatalogue } from '../dist/app/english-catalogue.js';

const catalogue = englishCatalogue();
writeFileSync(new URL('../src/locales/en.json', import.meta.url), `${JSON.stringify(catalogue, null, 2)}\n`);
console.error(`Wrote ${Object.keys(catalogue).length} texts to src/locales/en.json.`);
