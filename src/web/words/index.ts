// What pages say, by language. A language is one folder, with a file for each part of the pages; a text that is missing there does not compile.
import type { NoticeLanguage } from '#community';
import { german } from './de/index.ts';
import { english, type Words } from './en/index.ts';
import { portuguese } from './pt/index.ts';

export type { Words };

export const WORDS: Readonly<Record<NoticeLanguage, Words>> = { en: english, de: german, pt: portuguese };
