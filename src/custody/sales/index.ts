import type { Registered } from '#runtime';
import { foreseenRefusalInquiry } from './foreseen-refusal.ts';

export { saleRejections } from './rejections.ts';

export const salesRegistry: Registered = { inquiries: [foreseenRefusalInquiry] };
