export { recordedHandoverRejections } from './rejections.ts';
