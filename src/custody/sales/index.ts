// The commands and rejections for recorded handovers that pages use.
export { RecordAcceptance, RecordHandover } from './sale.commands.ts';
export { saleRejections } from './rejections.ts';
