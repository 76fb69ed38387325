// The pages' texts, by language.
import type { NoticeLanguage } from '#community';
import { german } from './de/index.ts';
import { english, type Words } from './en/index.ts';
import { portuguese } from './pt/index.ts';

export type { Words };

export const WORDS: Readonly<Record<NoticeLanguage, Words>> = { en: english, de: german, pt: portuguese };
