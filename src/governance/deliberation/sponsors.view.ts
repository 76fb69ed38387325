// The view of who sponsors which revision of a proposal.
import { instantOf } from '#kernel';
import { temporal, view } from '#runtime';
import type { SponsorEvent } from './sponsoring.ts';

export const sponsorKey = (proposal: string, sponsor: string): string => `${proposal}/${sponsor}`;

export const sponsorsView = view<SponsorEvent>()({
  name: 'sponsors',
  version: 1,
  tables: {
    /** Keyed by `<ProposalId>/<PersonId>`. Sponsorships of earlier revisions stay on record but no longer count. */
    sponsor: temporal({ proposal: 'text', sponsor: 'text', textRevision: 'integer', sponsoredAt: 'instant' }, [
      ['proposal'],
    ]),
  },
  project: {
    ProposalSponsored({ data: { proposal, sponsor, textRevision }, time }, rows) {
      const key = sponsorKey(proposal, sponsor);
      rows.sponsor.put(key, { proposal, sponsor, textRevision, sponsoredAt: instantOf(time) });
    },
    SponsorshipWithdrawn: ({ data: { proposal, sponsor } }, rows) => rows.sponsor.close(sponsorKey(proposal, sponsor)),
  },
});
