// The provider and the schema that pages and other modules use.
export { MediaLibrary } from '../library.service.ts';
export { shownMedium } from '../media.schemas.ts';
