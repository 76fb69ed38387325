// Forms for opening or joining a dispute, answering it, correcting either text, and stepping aside.
import { notFound } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import type { Visit } from '#web/visit.ts';
import {
  AnswerDispute,
  CorrectDispute,
  CorrectDisputeAnswer,
  OpenDispute,
  StepAsideFromDispute,
} from '#governance/disputes/dispute.commands.ts';
import { fewestBallotsToChangeOutcome } from '#governance/proposal-state/margin.ts';
import { REMEDIES, type Remedy } from '#governance/disputes/dispute.events.ts';
import { disputesView, findDispute, type DisputeRow } from '#governance/disputes/dispute.view.ts';
import { loadProposalSubject } from '../proposals/subjects.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { Claim } from './dispute.page.tsx';
import { disputesAbout, disputePathOf, previewPanel } from './dispute.ts';
import { listPeopleToName, namingKind } from './naming.tsx';
import { WhoWouldRule } from './on-proposal.page.tsx';

/** The remedies that can still be requested. A vote is recounted only once, and a show of hands never. */
function remediesLeft({ certificate }: ProposalRow, disputes: readonly DisputeRow[]): readonly Remedy[] {
  const isRecounted = disputes.some(({ remedy, state }) => remedy === 'recount' && state === 'upheld');
  return isRecounted || certificate?.hands ? ['annul'] : REMEDIES;
}

async function loadDisputedVote(visit: Visit) {
  const subject = await loadProposalSubject(visit);
  const { row } = subject;
  const { disputes: words } = visit.words;
  const tables = await visit.read(disputesView);
  const disputes = disputesAbout(tables, row.key).filter(({ round }) => round === row.round);
  const joined = visit.viewer.member ? disputes.find(({ key }) => key === visit.query['join']) : undefined;
  const least = row.certificate === null ? undefined : fewestBallotsToChangeOutcome(row.certificate);
  const details = (
    <>
      {joined ? (
        <p>{words.joining({ name: visit.name(joined.by) })}</p>
      ) : (
        <WhoWouldRule visit={visit} panel={await previewPanel(visit, tables, row)} />
      )}
      {row.certificate?.hands && <p>{visit.words.decisions.count.tellersWord}</p>}
      {least !== undefined && <p>{words.margin({ count: least, formatted: visit.say.number(least) })}</p>}
    </>
  );
  return { ...subject, details, joined, least: least ?? 1, remedies: remediesLeft(row, disputes) };
}

export const disputeForm = commandForm(OpenDispute, {
  path: 'proposals/:proposal/dispute',
  subject: loadDisputedVote,
  text: ({ disputes: { open, naming } }) => {
    const { irregularity, reasons, ...others } = open.fields;
    return { ...open, fields: { irregularity, reasons, named: naming, ...others } };
  },
  lists: { named: namingKind },
  pickers: {
    named: listPeopleToName,
    remedy: ({ words }, _, { remedies }) =>
      remedies.map((id) => ({ id, name: words.disputes.open.fields.remedy.options[id] })),
  },
  initial: ({ joined }) =>
    joined ? { irregularity: joined.irregularity, remedy: joined.remedy, affected: joined.affected } : {},
  sample: ({ remedies: [remedy = 'annul'], least }) => ({
    irregularity: 'procedure' as const,
    remedy,
    affected: least,
    reasons: '-',
  }),
  meaning: ({ irregularity, named = [] }, { joined }, { words, viewer }) =>
    irregularity === 'roll' && named.length === 0 && viewer.member && !joined
      ? [words.disputes.naming.noVoter, words.disputes.naming.whichVoter]
      : undefined,
  next: ({ proposal }, { id }) => `/proposals/${proposal}/disputes/${id}`,
});

async function loadDisputeClaim(visit: Visit) {
  const { title, row } = await loadProposalSubject(visit);
  const id = visit.params['dispute'] ?? '';
  const tables = await visit.read(disputesView);
  const claim = tables.dispute.get(id);
  if (claim?.proposal !== row.key || !(visit.viewer.member || claim.by === visit.viewer.person))
    return notFound('dispute', id);
  return { title, href: disputePathOf(claim), tables, claim };
}

export const correctionForm = commandForm(CorrectDispute, {
  path: 'proposals/:proposal/disputes/:dispute/correction',
  async subject(visit) {
    const subject = await loadDisputeClaim(visit);
    return { ...subject, reasons: visit.open(subject.claim.reasons) ?? '' };
  },
  text: ({ disputes: { correct, open } }) => ({
    ...correct,
    fields: { reasons: open.fields.reasons, affected: open.fields.affected },
  }),
  saved: ({ claim, reasons }) => ({ affected: claim.affected, reasons }),
  skipsUnchanged: true,
  sample: ({ claim }) => ({ affected: claim.affected, reasons: '-' }),
});

export const answerForm = commandForm(AnswerDispute, {
  path: 'proposals/:proposal/disputes/:dispute/answers',
  async subject(visit) {
    const subject = await loadDisputeClaim(visit);
    return { ...subject, details: <Claim visit={visit} tables={subject.tables} claim={subject.claim} /> };
  },
  text: (words) => words.disputes.answer,
  sample: () => ({ statement: '-' }),
});

export const answerCorrectionForm = commandForm(CorrectDisputeAnswer, {
  path: 'proposals/:proposal/disputes/:dispute/answers/correction',
  async subject(visit) {
    const { tables, claim, ...subject } = await loadDisputeClaim(visit);
    const answers = findDispute(tables, visit, claim.proposal, claim.key)?.answers;
    return { ...subject, statement: answers?.find(({ by }) => by === visit.viewer.person)?.statement ?? '' };
  },
  text: ({ disputes: { correct, answer } }) => ({ ...correct, title: correct.statementTitle, fields: answer.fields }),
  saved: ({ statement }) => ({ statement }),
  skipsUnchanged: true,
  sample: () => ({ statement: '-' }),
});

export const stepAsideForm = commandForm(StepAsideFromDispute, {
  path: 'proposals/:proposal/disputes/:dispute/recusal',
  subject: loadDisputeClaim,
  text: (words) => words.disputes.stepAside,
});
