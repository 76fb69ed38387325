export { saleRejections } from './rejections.ts';
