import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, evidenceStream, membership, memberStream, loadViewer } from '#community';
import { createRoleCheck, drawSecretOf, loadCandidatesAt, loadCandidatesForNames, NO_CANDIDATES } from '#governance';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { caseStream, docketStream, loadRoster } from '#custody';
import { listBarred } from './bench.ts';
import {
  AddCaseStatement,
  CloseRemedy,
  CorrectCaseStatement,
  DrawCaseJudges,
  FileCaseEvidence,
  GiveCaseOpinion,
  LapseCase,
  OpenCase,
  ReplaceCaseJudge,
  StepAsideFromCase,
  WithdrawCase,
} from './case.commands.ts';
import {
  caseStreamForCommand,
  loadComplaint,
  loadDocketStream,
  loadEarlierCases,
  loadFormerHolders,
  loadLastChange,
  loadRemediesStream,
  loadSpeaker,
  loadStatementContext,
} from './case.context.ts';
import {
  caseCorrectionDecider,
  caseEvidenceDecider,
  caseStatementDecider,
  openCaseDecider,
  withdrawCaseDecider,
} from './case.decider.ts';
import { docketFold, firstNamesFold } from './case.ts';
import { caseOpinionDecider, closeRemedyDecider, drawJudgesDecider, lapseCaseDecider } from './judging.decider.ts';
import { loadCaseMatter, toNamedSubject } from './matter.ts';

@CommandHandler(OpenCase)
export class OpenCaseHandler extends DeciderHandler(openCaseDecider, OpenCase, {
  stream: (_, act) => caseStream(act.newId()),
  async context(command, load, act) {
    const { matter, standing } = await loadComplaint(command, load, act);
    const ours = load(charter, CHARTER_STREAM);
    const earlier = matter ? load(docketFold, docketStream(matter)) : null;
    return {
      ...loadSpeaker(command.evidence ?? [], load, act),
      ...(await loadCandidatesForNames(command.named ?? [], matter?.happenedAt ?? 0, load, act.now)),
      standing,
      barred: matter && standing ? listBarred(matter, standing.parties, load, act.now) : [],
      steppedAsideBefore:
        matter && command.named?.length
          ? (await loadEarlierCases(matter.subject, load.positionAt(act.now), load)).steppedAsideBefore
          : [],
      formerHolders:
        matter && command.named?.length ? await loadFormerHolders(matter, load.positionAt(act.now), load, act) : [],
      holds: createRoleCheck(load),
      firstNames: matter ? load(firstNamesFold, docketStream(matter)) : null,
      matter,
      earlier,
      changedAt: matter && earlier ? await loadLastChange(matter, load, act) : 0,
      rule: ours.status === 'absent' ? undefined : ours.rules.disputes,
    };
  },
}) {}

@CommandHandler(AddCaseStatement)
export class AddCaseStatementHandler extends DeciderHandler(caseStatementDecider, AddCaseStatement, {
  stream: caseStreamForCommand,
  context: ({ evidence = [] }, load, act, state) => loadStatementContext(state, evidence, load, act),
}) {}

@CommandHandler(CorrectCaseStatement)
export class CorrectCaseStatementHandler extends DeciderHandler(caseCorrectionDecider, CorrectCaseStatement, {
  stream: caseStreamForCommand,
  context: (_, load, act, state) => loadStatementContext(state, [], load, act),
}) {}

@CommandHandler(GiveCaseOpinion)
export class GiveCaseOpinionHandler extends DeciderHandler(caseOpinionDecider, GiveCaseOpinion, {
  stream: caseStreamForCommand,
  context(_, load, { actor, now }, state) {
    const matter = state.status === 'absent' ? undefined : loadCaseMatter(toNamedSubject(state), load);
    return {
      ...loadDocketStream(state, load),
      ...loadRemediesStream(state, load),
      membership: load(membership, memberStream(actor)),
      barred: matter && state.status !== 'absent' ? listBarred(matter, state.parties, load, now) : [],
    };
  },
}) {}

@CommandHandler(CloseRemedy)
export class CloseRemedyHandler extends DeciderHandler(closeRemedyDecider, CloseRemedy, {
  stream: caseStreamForCommand,
  context: (_, load, _act, state) => ({ ...loadRemediesStream(state, load), roster: loadRoster(load) }),
}) {}

@CommandHandler(WithdrawCase)
export class WithdrawCaseHandler extends DeciderHandler(withdrawCaseDecider, WithdrawCase, {
  stream: caseStreamForCommand,
  context: (_, load, _act, state) => loadDocketStream(state, load),
}) {}

@CommandHandler(FileCaseEvidence)
export class FileCaseEvidenceHandler extends DeciderHandler(caseEvidenceDecider, FileCaseEvidence, {
  stream: ({ hash }) => evidenceStream(hash),
  context: (_, load, { actor, now }) => ({ viewer: loadViewer(actor, load, now) }),
}) {}

const drawStreams: StreamsOf<typeof drawJudgesDecider> = {
  stream: caseStreamForCommand,
  async context(_, load, act, state) {
    const holds = createRoleCheck(load);
    const matter = state.status === 'absent' ? undefined : loadCaseMatter(toNamedSubject(state), load);
    if (state.status === 'absent' || !matter)
      return { ...NO_CANDIDATES, holds, barred: [], formerHolders: [], steppedAsideBefore: [], seed: '' };
    return {
      ...(await loadCandidatesAt(state.openedAt, matter.happenedAt, load)),
      holds,
      barred: listBarred(matter, state.parties, load, act.now),
      formerHolders: await loadFormerHolders(matter, state.openedAt, load, act),
      ...(await loadEarlierCases(state.subject, state.openedAt, load)),
      seed: drawSecretOf(load.key('lot'), docketStream(state), 1),
    };
  },
};

@CommandHandler(StepAsideFromCase)
export class StepAsideFromCaseHandler extends DeciderHandler(drawJudgesDecider, StepAsideFromCase, drawStreams) {}

export const serviceCommands = [
  handles(drawJudgesDecider, [DrawCaseJudges, ReplaceCaseJudge], drawStreams),
  handles(lapseCaseDecider, [LapseCase], {
    stream: caseStreamForCommand,
    context: (_, load, _act, state) => loadDocketStream(state, load),
  }),
];
