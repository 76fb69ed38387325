import type { Registered } from '#runtime';
import { evidenceEvents } from './evidence.ts';

export * from './evidence-types.ts';
export * from './evidence.ts';
export { cleanFilmInPlace, cleanFilmStream, FilmNotCleanable, findCleaningStart, type FilmPart } from './film-parts.ts';
export { planFilm } from './film.ts';
export { detectCameraFormat } from './formats.ts';
export { stripPictureMetadata, type Picture } from './picture.ts';

export const evidenceRegistry: Registered = { events: [evidenceEvents] };
