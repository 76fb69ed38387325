// Services that pages inject.
export { Trends } from '../trends.service.ts';
