// Services that pages inject.
export { Neighbourhood } from '../neighbourhood.service.ts';
