// The time that people have to dispute a vote.
import type { Duration } from '#kernel';
import type { Certificate } from './certificate.ts';
import { isCloseResult } from './margin.ts';
import type { ExistingProposal } from './proposal.ts';

/** How long enactment waits for disputes. The period is longer if the result was close. */
export function contestPeriodOf({ frozen }: ExistingProposal, certificate: Certificate): Duration {
  const { contest = {}, close } = frozen?.aftermath ?? {};
  return close && isCloseResult(certificate, frozen?.corrections) ? close : contest;
}
