// Inquiries: queries that read the log directly, in worker threads.
export { Inquiries, type InquiryRequest } from './inquiries.ts';
export { readLogAsOf, readStreamEvents, type Inquire, type Inquiry, type WholeLog } from './inquiry.ts';
