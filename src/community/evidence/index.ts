import type { Registered } from '#runtime';
import { evidenceEvents } from './evidence.ts';

export * from './evidence-types.ts';
export * from './evidence.ts';
export { stripPictureMetadata, type Picture } from './picture.ts';

export const evidenceRegistry: Registered = { events: [evidenceEvents] };
