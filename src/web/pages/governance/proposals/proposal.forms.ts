// Simple forms for actions on a proposal, generated from their commands.
import {
  FindInadmissible,
  RenewProtocol,
  TakeOverProposal,
  WithdrawProposal,
  WithdrawSponsorship,
} from '#governance/proposals/proposal.commands.ts';
import { MarkResolutionDone, ReopenResolution } from '#governance/proposals/resolution.commands.ts';
import { WithdrawBallot } from '#governance/voting/ballot.commands.ts';
import { instantOf, msOf } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { loadProposalSubject, loadProtocolSubject } from './subjects.ts';

export const proposalForms = [
  commandForm(FindInadmissible, {
    path: 'proposals/:proposal/inadmissibility',
    subject: loadProposalSubject,
    hidden: ({ row }: Awaited<ReturnType<typeof loadProposalSubject>>) => ({ textRevision: row.textRevision }),
    text: (words) => words.decisions.forms.decline,
    sample: () => ({ reason: '-' }),
  }),
  commandForm(WithdrawSponsorship, {
    path: 'proposals/:proposal/sponsorship/withdrawal',
    subject: loadProposalSubject,
    text: (words) => words.decisions.forms.unsponsor,
  }),
  commandForm(WithdrawProposal, {
    path: 'proposals/:proposal/withdrawal',
    subject: loadProposalSubject,
    text: (words) => words.decisions.forms.withdraw,
  }),
  commandForm(TakeOverProposal, {
    path: 'proposals/:proposal/takeover',
    subject: loadProposalSubject,
    text: (words) => words.decisions.forms.takeOver,
  }),
  commandForm(WithdrawBallot, {
    path: 'proposals/:proposal/ballot/withdrawal',
    subject: loadProposalSubject,
    text: (words) => words.decisions.forms.unvote,
  }),
  commandForm(MarkResolutionDone, {
    path: 'resolutions/:proposal/completion',
    subject: loadProposalSubject,
    text: (words) => words.decisions.resolutions.forms.done,
    sample: () => ({ note: '-' }),
  }),
  commandForm(ReopenResolution, {
    path: 'resolutions/:proposal/reopening',
    subject: loadProposalSubject,
    text: (words) => words.decisions.resolutions.forms.reopen,
  }),
  commandForm(RenewProtocol, {
    path: 'protocols/:protocol/renewal',
    subject: loadProtocolSubject,
    text: (words) => words.decisions.forms.renew,
    // Suggest an extension as long as the protocol's current term.
    initial: ({ row: { enactedAt, until } }) =>
      until === null ? {} : { until: instantOf(2 * msOf(until) - msOf(enactedAt)) },
    sample: () => ({}),
    next: (_, { id }) => `/proposals/${id as string}`,
  }),
];
