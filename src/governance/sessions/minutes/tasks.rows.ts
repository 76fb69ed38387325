// Ties a task to the council's decision whose words it has, so that it starts and ends with that decision.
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
    isInForce: false,
  });
}

function tieTasks(rows: Rows, decision: string, agreements: readonly string[]): void {
  const { words, tasks } = rows.motion.require(decision);
  const added = agreements.filter((key) => words.includes(inOneLine(rows.agreement.require(key).text)));
  for (const key of added) changeAgreement(rows, key, { decision });
  rows.motion.change(decision, { tasks: [...tasks, ...added] });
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
    tieTasks(rows, proposal, rows.minutes.require(session).agreements);
  },
  AgreementRecorded({ data: { session, agreement } }, rows) {
    for (const proposal of rows.recorded.cell(session, 'proposals') ?? []) tieTasks(rows, proposal, [agreement]);
  },
  ProposalEnacted: ({ data }, rows) => setInForce(rows, data.proposal, true),
  ResolutionAdopted: ({ data: { replaces, ends } }, rows) => setInForce(rows, replaces ?? ends, false),
  ProtocolEnacted: ({ data: { protocol, proposal } }, { enacted }) =>
    enacted.put(protocol, { proposals: [...(enacted.cell(protocol, 'proposals') ?? []), proposal] }),
  ProtocolRepealed: endProtocol,
  ProtocolEnded: endProtocol,
};
