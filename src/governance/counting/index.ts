import type { Registered } from '#runtime';
import { availabilityEvents } from '../outages/availability.ts';
import { ballotCountInquiry, talliesAtPositionsInquiry } from './counting.ts';
import { delegateLoadsInquiry } from './delegates.ts';
import { recountInquiry } from './recount.ts';

export const countingRegistry: Registered = {
  events: [availabilityEvents],
  inquiries: [ballotCountInquiry, talliesAtPositionsInquiry, recountInquiry, delegateLoadsInquiry],
};
