// Writes the schemas of the events' data. They are committed, because an installation has no TypeScript to make them.
import { writeFileSync } from 'node:fs';
import { generateEventSchemas } from './event-schemas/generate.ts';

const FILE = 'src/site/meanings/event-schemas.json';
writeFileSync(new URL(`../${FILE}`, import.meta.url), generateEventSchemas());
console.error(`Wrote ${FILE}.`);
