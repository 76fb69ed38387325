// Command handlers for cases.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, communityView, evidenceStream, membership, memberStream, viewerOf } from '#community';
import { drawSecretOf } from '#governance';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { officeHolders, interestedPersons } from './bench.ts';
import {
  AddCaseStatement,
  DrawCaseJudges,
  FileCaseEvidence,
  GiveCaseOpinion,
  LapseCase,
  OpenCase,
  WithdrawCase,
} from './case.commands.ts';
import { caseStream, docketStream } from './case.events.ts';
import { docketFold, type Case } from './case.ts';
import { drawJudgesDecider, caseOpinionDecider, lapseCaseDecider } from './judging.decider.ts';
import { loadMatter, toNamedSubject } from './matter.ts';
import {
  evidenceFilerFold,
  caseEvidenceDecider,
  openCaseDecider,
  caseStatementDecider,
  withdrawCaseDecider,
  type Speaker,
} from './case.decider.ts';
import { isOurPartyInLog, sideOf } from './sides.ts';

const stream = (command: { readonly case: string }): string => caseStream(command.case);

/** Loads the docket stream so that the append is guarded on it. An event may only touch guarded streams. */
function guardDocket(state: Case, load: Load): object {
  if (state.status !== 'absent') load(docketFold, docketStream(state.subject));
  return {};
}

const loadActors = (state: Case, load: Load): readonly string[] =>
  state.status === 'absent' ? [] : (loadMatter(toNamedSubject(state), load)?.acted ?? []);

function loadSpeaker(
  parties: readonly string[],
  evidence: readonly string[],
  load: Load,
  { actor, now }: Act,
): Speaker {
  const viewer = viewerOf(actor, load, now);
  return {
    side: sideOf(viewer, parties, isOurPartyInLog(load)),
    isMember: viewer.member,
    filers: evidence.map((hash) => load(evidenceFilerFold, evidenceStream(hash))),
  };
}

@CommandHandler(OpenCase)
export class OpenCaseHandler extends DeciderHandler(openCaseDecider, OpenCase, {
  stream: (_, act) => caseStream(act.newId()),
  context(command, load, act) {
    const [matter, ours] = [loadMatter(command, load), load(charter, CHARTER_STREAM)];
    return {
      ...loadSpeaker(matter?.entitled ?? [], command.evidence ?? [], load, act),
      matter,
      earlier: matter ? load(docketFold, docketStream(matter.subject)) : null,
      rule: ours.status === 'absent' ? undefined : ours.rules.disputes,
    };
  },
}) {}

@CommandHandler(AddCaseStatement)
export class AddCaseStatementHandler extends DeciderHandler(caseStatementDecider, AddCaseStatement, {
  stream,
  context: ({ evidence = [] }, load, act, state) => ({
    ...loadSpeaker(state.status === 'absent' ? [] : state.parties, evidence, load, act),
    acted: loadActors(state, load),
  }),
}) {}

@CommandHandler(GiveCaseOpinion)
export class GiveCaseOpinionHandler extends DeciderHandler(caseOpinionDecider, GiveCaseOpinion, {
  stream,
  context: (_, load, { actor }, state) => ({
    ...guardDocket(state, load),
    membership: load(membership, memberStream(actor)),
  }),
}) {}

@CommandHandler(WithdrawCase)
export class WithdrawCaseHandler extends DeciderHandler(withdrawCaseDecider, WithdrawCase, {
  stream,
  context: (_, load, _act, state) => guardDocket(state, load),
}) {}

export const caseBindings: readonly CommandBinding[] = [
  handles(drawJudgesDecider, [DrawCaseJudges], {
    stream,
    async context(_, load, { now }, state) {
      if (state.status === 'absent') return { holders: { arbiter: [], steward: [] }, barred: [], seed: '' };
      return {
        holders: await load.closedSet(communityView, state.openedAt, officeHolders),
        barred: [...loadActors(state, load), ...interestedPersons(state.parties, load, now)],
        seed: drawSecretOf(load.key('lot'), docketStream(state.subject), 1),
      };
    },
  }),
  handles(lapseCaseDecider, [LapseCase], { stream, context: (_, load, _act, state) => guardDocket(state, load) }),
  handles(caseEvidenceDecider, [FileCaseEvidence], {
    stream: ({ hash }) => evidenceStream(hash),
    context: (_, load, { actor, now }) => ({ viewer: viewerOf(actor, load, now) }),
  }),
];
