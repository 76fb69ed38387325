// Builds only if something that the build is made from has changed.
import { join } from 'node:path';
import { isBuildStale } from './build-state.ts';

if (isBuildStale(join(import.meta.dirname, '..'))) await import('./build.mjs');
