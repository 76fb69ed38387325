// What other features may use of sales.
export { saleRejections } from './rejections.ts';
