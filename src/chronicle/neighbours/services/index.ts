// What the pages inject.
export { Neighbourhood } from '../neighbourhood.service.ts';
