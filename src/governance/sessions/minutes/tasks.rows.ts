// Ties a task to the council's decision, so that it starts and ends with that decision.
import { isForCouncil, type CharterEvent } from '#community';
import type { Projection } from '#runtime';
import type { ProposedText } from '../../proposal-state/measure.ts';
import type { ProposalEvent } from '../../proposal-state/proposal.events.ts';
import type { TableVoteEvent } from '../../proposal-state/table-vote.ts';
import type { MinutesEvent } from './minutes.events.ts';
import { changeAgreement, type Rows, type Tables } from './minutes.rows.ts';
import { inOneLine } from './text.ts';

function noteWording(
  { data }: { readonly data: ProposedText & { readonly proposal: string } },
  { motion }: Rows,
): void {
  const { proposal, title, prose } = data;
  if (!isForCouncil(data)) return;
  motion.put(proposal, {
    words: [title, prose].map(inOneLine),
    tasks: motion.cell(proposal, 'tasks') ?? [],
    takenAt: null,
    isInForce: false,
  });
}

function tieTask(rows: Rows, decision: string, agreement: string): void {
  changeAgreement(rows, agreement, { decision });
  rows.motion.change(decision, { tasks: [...rows.motion.require(decision).tasks, agreement] });
}

/** Before 3.0, a task had its decision's words in place of its id. */
function tieByWords(rows: Rows, decision: string, agreement: string): void {
  const words = inOneLine(rows.agreement.require(agreement).text);
  if (rows.motion.require(decision).words.includes(words)) tieTask(rows, decision, agreement);
}

function setInForce(rows: Rows, decision: string | undefined, isInForce: boolean): void {
  if (decision === undefined || !rows.motion.current(decision)) return;
  rows.motion.change(decision, { isInForce });
  for (const key of rows.motion.require(decision).tasks) if (rows.agreement.current(key)) changeAgreement(rows, key);
}

function endProtocol({ data: { protocol } }: { readonly data: { readonly protocol: string } }, rows: Rows): void {
  for (const proposal of rows.enacted.cell(protocol, 'proposals') ?? []) setInForce(rows, proposal, false);
}

export const taskProjection: Projection<ProposalEvent | TableVoteEvent | MinutesEvent | CharterEvent, Tables> = {
  ProposalDrafted: noteWording,
  ProposalRevised: noteWording,
  ProposalRebased: noteWording,
  CouncilVoteRecorded({ data: { session, proposal } }, rows) {
    rows.recorded.put(session, { proposals: [...(rows.recorded.cell(session, 'proposals') ?? []), proposal] });
    const { agreements } = rows.text.require(session).text;
    for (const { agreement, decision, isStruck } of agreements)
      if (decision === undefined && !isStruck) tieByWords(rows, proposal, agreement);
  },
  AgreementRecorded({ data: { session, agreement, decision } }, rows) {
    if (decision) tieTask(rows, decision, agreement);
    if (decision !== undefined) return;
    for (const proposal of rows.recorded.cell(session, 'proposals') ?? []) tieByWords(rows, proposal, agreement);
  },
  ProposalFrozen({ data: { proposal, atTable, room = null } }, { motion }) {
    if (motion.current(proposal)) motion.change(proposal, { takenAt: atTable ? room : null });
  },
  ProposalAnnulled: ({ data }, rows) => setInForce(rows, data.proposal, false),
  ProposalEnacted: ({ data }, rows) => setInForce(rows, data.proposal, true),
  ResolutionAdopted: ({ data: { replaces, ends } }, rows) => setInForce(rows, replaces ?? ends, false),
  ProtocolEnacted: ({ data: { protocol, proposal } }, { enacted }) =>
    enacted.put(protocol, { proposals: [...(enacted.cell(protocol, 'proposals') ?? []), proposal] }),
  ProtocolRepealed: endProtocol,
  ProtocolEnded: endProtocol,
};
