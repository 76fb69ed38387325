// The process that admits a proposal once it has enough sponsors.
import { commandToRun, process } from '#runtime';
import type { AdmitSponsored } from '../proposals/proposal.commands.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import type { SponsorEvent } from './sponsoring.ts';
import { proposalIdOf } from '../proposal-state/proposal-id.ts';

export const sponsoredAdmissionProcess = process<SponsorEvent | ProposalEvent>()({
  name: 'admitting-sponsored',
  version: 1,
  opens: { SponsorsReached: (event) => ({ key: proposalIdOf(event) }) },
  // A revised text has to be sponsored again.
  discharges: { ProposalAdmitted: proposalIdOf, ProposalWithdrawn: proposalIdOf, ProposalRevised: proposalIdOf },
  run: ({ key }) => commandToRun<AdmitSponsored>('AdmitSponsored', { proposal: key }),
});
