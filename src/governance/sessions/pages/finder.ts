import type { Finder } from '#web/search/finder.ts';

export const finder: Finder = () => [];
