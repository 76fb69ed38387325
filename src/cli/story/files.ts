// Locates and reads the story's generated files.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The play file of the whole year. */
export const YEAR = 'year.jsonl';
/** The play file of the questions about the past. It uses the year's names. */
export const QUESTIONS = 'questions.jsonl';

export const storyFilePath = (name: string): string =>
  fileURLToPath(new URL(`../../../story/${name}`, import.meta.url));

export const readStory = (name: string): string => readFileSync(storyFilePath(name), 'utf8');
