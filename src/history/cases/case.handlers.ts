// Command handlers for cases.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, communityView, evidenceStream, membership, memberStream, viewerOf } from '#community';
import { secretOf } from '#governance';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { officeHolders, partisansOf } from './bench.ts';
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
import { docket, type Case } from './case.ts';
import { drawing, judging, lapsing } from './judging.ts';
import { loadMatter, namedBy } from './matter.ts';
import { filer, filingForCase, opening, stating, withdrawing, type Speaker } from './pleading.ts';
import { oursInLog, sideOf } from './sides.ts';

const stream = (command: { readonly case: string }): string => caseStream(command.case);

/** Loads the docket stream so that the append is guarded on it. An event may only touch guarded streams. */
function guardDocket(state: Case, load: Load): object {
  if (state.status !== 'absent') load(docket, docketStream(state.subject));
  return {};
}

const actedIn = (state: Case, load: Load): readonly string[] =>
  state.status === 'absent' ? [] : (loadMatter(namedBy(state), load)?.acted ?? []);

function loadSpeaker(
  parties: readonly string[],
  evidence: readonly string[],
  load: Load,
  { actor, now }: Act,
): Speaker {
  const viewer = viewerOf(actor, load, now);
  return {
    side: sideOf(viewer, parties, oursInLog(load)),
    isMember: viewer.member,
    filers: evidence.map((hash) => load(filer, evidenceStream(hash))),
  };
}

@CommandHandler(OpenCase)
export class OpenCaseHandler extends DeciderHandler(opening, OpenCase, {
  stream: (_, act) => caseStream(act.newId()),
  context(command, load, act) {
    const [matter, ours] = [loadMatter(command, load), load(charter, CHARTER_STREAM)];
    return {
      ...loadSpeaker(matter?.entitled ?? [], command.evidence ?? [], load, act),
      matter,
      earlier: matter ? load(docket, docketStream(matter.subject)) : null,
      rule: ours.status === 'absent' ? undefined : ours.rules.disputes,
    };
  },
}) {}

@CommandHandler(AddCaseStatement)
export class AddCaseStatementHandler extends DeciderHandler(stating, AddCaseStatement, {
  stream,
  context: ({ evidence = [] }, load, act, state) => ({
    ...loadSpeaker(state.status === 'absent' ? [] : state.parties, evidence, load, act),
    acted: actedIn(state, load),
  }),
}) {}

@CommandHandler(GiveCaseOpinion)
export class GiveCaseOpinionHandler extends DeciderHandler(judging, GiveCaseOpinion, {
  stream,
  context: (_, load, { actor }, state) => ({
    ...guardDocket(state, load),
    membership: load(membership, memberStream(actor)),
  }),
}) {}

@CommandHandler(WithdrawCase)
export class WithdrawCaseHandler extends DeciderHandler(withdrawing, WithdrawCase, {
  stream,
  context: (_, load, _act, state) => guardDocket(state, load),
}) {}

export const caseBindings: readonly CommandBinding[] = [
  handles(drawing, [DrawCaseJudges], {
    stream,
    async context(_, load, { now }, state) {
      if (state.status === 'absent') return { holders: { arbiter: [], steward: [] }, barred: [], seed: '' };
      return {
        holders: await load.closedSet(communityView, state.openedAt, officeHolders),
        barred: [...actedIn(state, load), ...partisansOf(state.parties, load, now)],
        seed: secretOf(load.key('lot'), docketStream(state.subject), 1),
      };
    },
  }),
  handles(lapsing, [LapseCase], { stream, context: (_, load, _act, state) => guardDocket(state, load) }),
  handles(filingForCase, [FileCaseEvidence], {
    stream: ({ hash }) => evidenceStream(hash),
    context: (_, load, { actor, now }) => ({ viewer: viewerOf(actor, load, now) }),
  }),
];
