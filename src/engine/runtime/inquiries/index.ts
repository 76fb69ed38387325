// Inquiries: queries that read the log directly, in worker threads.
export { Inquiries, type Asking } from './inquiries.ts';
export { wholeLog, type Inquire, type Inquiry, type WholeLog } from './inquiry.ts';
