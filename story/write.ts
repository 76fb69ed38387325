// Writes the story's files, the same text every time: node story/write.ts
import { writeFileSync } from 'node:fs';
import { PARTS } from './cast.ts';
import { firstDay } from './first-day.ts';
import { questions } from './questions.ts';
import { year } from './year.ts';

writeFileSync(new URL('./year.jsonl', import.meta.url), year());
writeFileSync(new URL('./questions.jsonl', import.meta.url), questions());
writeFileSync(new URL('./parts.json', import.meta.url), `${JSON.stringify(PARTS, undefined, 2)}\n`);
writeFileSync(new URL('./first-day.jsonl', import.meta.url), firstDay());
