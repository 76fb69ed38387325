// Deciders for the parties to a case: opening it, giving and correcting statements, filing evidence and withdrawing it.
import {
  checkCorrection,
  evidenceDecider as evidenceFold,
  evidenceRejections,
  decideFiling,
  type DisputeRule,
  type Evidence,
  type EvidenceEvent,
  type PartyId,
} from '#community';
import type { CaseEvent, OfCase } from '#custody';
import { checkNames, disputeRejections, type Candidates, type Holds } from '#governance';
import {
  accept,
  after,
  decider,
  defined,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Fold,
  type Instant,
  type Rejection,
  type Viewer,
} from '#kernel';
import { ruleForCases } from './bench.ts';
import type {
  AddCaseStatement,
  CorrectCaseStatement,
  FileCaseEvidence,
  OpenCase,
  WithdrawCase,
} from './case.commands.ts';
import { caseFold, type Case, type Docket, type KnownCase } from './case.ts';
import type { Matter } from './matter.ts';
import { caseRejections as rejections, MAX_STATEMENTS } from './rejections.ts';
import type { Standing } from './sides.ts';

export interface Speaker {
  readonly isMember: boolean;
  /** For each attached file, the person who first filed it, or null if it has not been filed. */
  readonly filers: readonly (string | null)[];
}

interface OpeningContext extends Speaker, Candidates, Act {
  readonly matter: Matter | undefined;
  readonly standing: Standing | undefined;
  readonly earlier: Docket;
  /** The log position of the subject's last change that allows another case. */
  readonly changedAt: number;
  /** The names that the case must keep, if it is being reopened. */
  readonly firstNames: readonly string[] | null;
  /** The people who may not judge, whoever is named. */
  readonly barred: readonly string[];
  readonly formerHolders: readonly string[];
  /** Whoever stepped aside from an earlier case about the same subject, or spoke in it. */
  readonly steppedAsideBefore: readonly string[];
  readonly holds: Holds;
  readonly rule: DisputeRule | undefined;
}

interface StatingContext extends Speaker, Act {
  /** The party that the actor speaks for. */
  readonly side: PartyId | undefined;
}

export const evidenceFilerFold: Fold<EvidenceEvent, string | null> = {
  name: 'evidence-filer',
  initial: null,
  evolve(by, { type, data }) {
    if (type === 'EvidenceDeleted') return null;
    return type === 'EvidenceFiled' ? data.by : by;
  },
};

/**
 * Attaching a file reveals it to the parties, so non-members may attach only files that they filed themselves. Knowing
 * the hash is not enough.
 */
function checkAttachments(
  hashes: readonly string[],
  { filers, isMember, actor }: Speaker & Act,
): Rejection | undefined {
  const missing = hashes.filter((_, index) => !filers[index]);
  if (missing.length > 0) return evidenceRejections.EvidenceNotFiled({ missing });
  return isMember || filers.every((by) => by === actor) ? undefined : rejections.EvidenceOfAnother();
}

/** There are no appeals. A lot or a handover can be disputed again only if it has changed since the ruling. */
function checkNotRepeated({ earlier, changedAt }: OpeningContext): Rejection | undefined {
  if (!earlier) return undefined;
  if (earlier.ruledAt === undefined) return rejections.CaseOpenAlready({ case: earlier.case });
  return changedAt > earlier.ruledAt ? undefined : rejections.CaseRuledAlready({ case: earlier.case });
}

function checkCaseNames(named: readonly string[], context: OpeningContext): Rejection | undefined {
  const { firstNames, holders, members, barred, steppedAsideBefore: steppedAside, actor, rule } = context;
  if (firstNames)
    return named.every((one) => firstNames.includes(one))
      ? undefined
      : rejections.FirstNamesKept({ named: firstNames });
  const isBarred = (person: string): boolean => person === actor || barred.includes(person);
  const terms = { holders, members, isBarred, steppedAside, lastResort: context.formerHolders };
  return checkNames(named, terms, ruleForCases(rule).arbiters, context);
}

export const caseEventFields = ({ case: id, subject, isLoad, parties }: KnownCase): OfCase => ({
  case: id,
  subject,
  ...defined({ isLoad }),
  parties,
});

export function decideIfOpen<E extends Event = CaseEvent>(
  state: Case,
  now: Instant,
  decide: (open: KnownCase) => Decision<E>,
): Decision<E> {
  if (state.status === 'absent') return refuse(rejections.NoSuchCase());
  return state.status === 'open' && now < state.until ? decide(state) : refuse(rejections.CaseClosed());
}

export const openCaseDecider = decider<CaseEvent, Case>()({
  ...caseFold,
  decide: {
    OpenCase(command: OpenCase, _, context: OpeningContext): Decision<CaseEvent> {
      const { statement, evidence = [] } = command;
      const { matter, standing, actor: by, now } = context;
      if (!matter) return refuse(rejections.NoSuchSubject());
      if (!standing) return refuse(rejections.MayNotOpenCase());
      const asked = [...new Set(command.named)];
      const fault = checkNotRepeated(context) ?? checkAttachments(evidence, context) ?? checkCaseNames(asked, context);
      if (fault) return refuse(fault);
      const named = context.firstNames ?? asked;
      const { about, subject, isLoad, lot, material } = matter;
      const { party, parties, answeredBy } = standing;
      const { arbiters: panel, ruling } = ruleForCases(context.rule);
      const terms = {
        about,
        subject,
        ...defined({ isLoad, lot }),
        material,
        parties,
        panel,
        until: after(now, ruling),
      };
      const acted = about === 'handover' || isLoad ? matter.acted : undefined;
      return accept({
        type: 'CaseOpened',
        data: {
          case: context.newId(),
          ...terms,
          ...defined({ acted, answeredBy }),
          ...(named.length > 0 && { named }),
          party,
          by,
          statement,
          evidence,
        },
      });
    },
  },
});

const maySpeak = ({ side, isMember }: StatingContext): boolean => isMember || side !== undefined;

export const caseStatementDecider = decider<CaseEvent, Case>()({
  ...caseFold,
  decide: {
    AddCaseStatement: ({ statement, evidence = [] }: AddCaseStatement, state, context: StatingContext) =>
      decideIfOpen(state, context.now, (open) => {
        const { side: party, actor: by } = context;
        if (open.bench?.judges.includes(by)) return refuse(rejections.JudgeTakesNoSide());
        if (!maySpeak(context)) return refuse(rejections.NotInTheCase());
        if (open.statements.filter((one) => one.by === by).length >= MAX_STATEMENTS)
          return refuse(rejections.TooManyStatements());
        const fault = checkAttachments(evidence, context);
        if (fault) return refuse(fault);
        return accept({
          type: 'CaseStatementAdded',
          data: { ...caseEventFields(open), ...defined({ party }), by, statement, evidence },
        });
      }),
  },
});

export const caseCorrectionDecider = decider<CaseEvent, Case>()({
  ...caseFold,
  decide: {
    /** The text that a judge has judged must not change, so any opinion blocks a correction. */
    CorrectCaseStatement: ({ key, statement }: CorrectCaseStatement, state, context: StatingContext) =>
      decideIfOpen(state, context.now, (open) => {
        const { actor: by } = context;
        if (!maySpeak(context)) return refuse(rejections.NotInTheCase());
        const given = open.statements.find(({ entry }) => String(entry) === key);
        if (given?.by !== by) return refuse(rejections.NotYourStatement());
        if (Object.keys(open.opinions).length > 0) return refuse(disputeRejections.HeardAlready());
        const fault = checkCorrection(given);
        if (fault) return refuse(fault);
        return accept({
          type: 'CaseStatementCorrected',
          data: { ...caseEventFields(open), entry: given.entry, by, statement },
        });
      }),
  },
});

export const withdrawCaseDecider = decider<CaseEvent, Case>()({
  ...caseFold,
  decide: {
    WithdrawCase: (_: WithdrawCase, state, { actor: by, now }: Act) =>
      decideIfOpen(state, now, (open) =>
        open.statements[0]?.by === by
          ? accept({ type: 'CaseWithdrawn', data: { ...caseEventFields(open), by } })
          : refuse(rejections.NotYourCase()),
      ),
  },
});

export const mayFileForCases = ({ member, parties }: Viewer): boolean => member || parties.length > 0;

export const caseEvidenceDecider = decider<EvidenceEvent, Evidence>()({
  ...evidenceFold,
  decide: {
    FileCaseEvidence: (command: FileCaseEvidence, state, { viewer, actor }: Act & { readonly viewer: Viewer }) =>
      mayFileForCases(viewer) ? decideFiling(command, state, actor) : refuse(rejections.MayNotFileCaseEvidence()),
  },
});
