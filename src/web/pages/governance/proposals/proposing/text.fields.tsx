// The fields of a whole proposal: what it does, its title and reasons, and how it is voted on.
import { isDeepStrictEqual } from 'node:util';
import type { ComponentChildren } from 'preact';
import { PRIVACIES, type Privacy } from '#community';
import { humaniseCode } from '#web/kit/clause.ts';
import {
  ELECTION_METHODS,
  ELECTION_TIES,
  sharedTermOf,
  type ChooseOne,
  type Measure,
  type Option,
  type ProposedText,
} from '#governance/proposal-state/measure.ts';
import { privacyOf } from '#governance/proposal-state/privacy.ts';
import { assignOptionCodes, electionInput, isElectionSheet } from './election.fields.tsx';
import { EditButton, groupInput, listInput, TitledFieldset } from './fields/groups.tsx';
import { requirementsInput } from './fields/named.tsx';
import { fieldPath, type Entry, type Input, type Sheet } from './fields/sheet.ts';
import { selectInput, radioInput, RadioOption, textInput } from './fields/values.tsx';
import { singleMeasureInput, type EditMode } from './measures.fields.tsx';
import { deriveProtocolCode } from './protocol-code.ts';
import { KindSwitcher } from './starts.tsx';
import { MemberSearch } from './subjects.fields.tsx';
import { isAboutPerson, hasGeneratedTitle, needsTitle, generateProposalTitle } from './titles.ts';
import { isUrgentSheet, reasonsOf, statesItsReasons, URGENT } from './urgent.ts';
import { BodyField, fillBody, readBody } from './council.fields.tsx';

type Wording = Pick<ProposedText, 'title' | 'prose'>;

/**
 * The title and prose fields. The title field is shown only if no title can be generated, or if somebody has already
 * written one.
 */
function wordingInput(sheet: Sheet, at: string): Input<Wording> {
  const { words } = sheet;
  const kind = sheet.get(fieldPath(at, 'kind'));
  const isOptional = !needsTitle(sheet, kind);
  const hint = isOptional ? words.ownTitleHint : kind === 'choose-one' ? words.questionHint : undefined;
  // A protocol keeps its proposal's title and prose. A barrier keeps only the title.
  const isAccusation = kind === 'expel-member' || kind === 'recall-role';
  const publicWhen = kind === 'adopt-protocol' ? 'enacted' : isAccusation ? undefined : 'decision';
  const title = textInput(
    sheet,
    { label: words.title, hint, isOptional, publicWhen: kind === 'raise-barrier' ? 'enacted' : publicWhen },
    200,
  );
  const why = { label: isOptional ? words.whyAlone : words.why, hint: words.whyHint };
  const prose =
    at === ''
      ? textInput(
          sheet,
          { ...(isElectionSheet(sheet) ? { label: words.whyIfAny, isOptional } : why), publicWhen },
          50_000,
          4,
        )
      : textInput(sheet, { label: words.options.details, isOptional: true, publicWhen }, 50_000, 2);
  const isHidden = isOptional && sheet.isBlank(fieldPath(at, 'title'));
  return groupInput(sheet, {
    title: isHidden ? { ...title, show: () => null } : title,
    ...(!statesItsReasons(sheet) && { prose }),
  });
}

function assignProtocolCode<M extends Measure>(sheet: Sheet, measure: M, title: string): M {
  if (measure.kind !== 'adopt-protocol' || Object.hasOwn(measure, 'protocol')) return measure;
  // A protocol that is brought back keeps its code, which other rules may name.
  const { proposal, protocol: inForce } = sheet.choices.governance;
  const earlier = proposal.get(sheet.get('again'))?.protocol;
  if (earlier && !inForce.get(earlier)) return { ...measure, protocol: earlier };
  return { ...measure, protocol: deriveProtocolCode(sheet.choices.governance, title, sheet.get('idempotency-key')) };
}

/**
 * The input for a measure together with its title and prose. Their fields are not nested, so that a URL can prefill
 * them with `?kind=…&person=…`.
 */
function measureWithWordingInput<M extends Measure>(sheet: Sheet, measure: Input<M>): Input<ProposedText<M>> {
  return {
    fill(value, at) {
      const title: Entry[] = hasGeneratedTitle(sheet, value) ? [] : [[fieldPath(at, 'title'), value.title]];
      const mayBeEmpty = at !== '' || sharedTermOf(value.measure) !== undefined;
      const prose: Entry[] = mayBeEmpty && value.prose === value.title ? [] : [[fieldPath(at, 'prose'), value.prose]];
      return [...measure.fill(value.measure, at), ...title, ...prose];
    },
    read(at, before) {
      const does = measure.read(at, before?.measure);
      const typed: Partial<Wording> | undefined = wordingInput(sheet, at).read(at);
      if (!does || !sheet.isSound) return undefined;
      // If the measure is unchanged, keep its generated title, so that the title does not switch language.
      const isSame = before && hasGeneratedTitle(sheet, before) && isDeepStrictEqual(does, before.measure);
      const title = (typed?.title ?? (isSame ? before.title : generateProposalTitle(sheet, does))) as string;
      return {
        ...before,
        title,
        prose: typed?.prose ?? (statesItsReasons(sheet) ? reasonsOf(does) : title),
        measure: assignProtocolCode(sheet, does, title),
      };
    },
    show(at, before) {
      const parts = [measure.show(at, before?.measure), wordingInput(sheet, at).show(at)];
      // In a vote between options, show the question above the options.
      return sheet.get(fieldPath(at, 'kind')) === 'choose-one' && !isElectionSheet(sheet) ? parts.toReversed() : parts;
    },
  };
}

function optionsInput(sheet: Sheet): Input<readonly Option[]> {
  const words = sheet.words.options;
  const one = measureWithWordingInput(sheet, singleMeasureInput(sheet, 'option')) as Input<Option>;
  return listInput<Option>(sheet, {
    item: {
      ...one,
      show: (at, before) => (
        <>
          {sheet.get(fieldPath(at, 'kind')) === 'resolution' && <p class="hint">{words.wordsOnly}</p>}
          {one.show(at, before)}
          <KindSwitcher sheet={sheet} at={at} label={words.otherKind} />
        </>
      ),
    },
    remove: words.remove,
    fewest: 2,
    frame: (fields, { at, n }) => (
      <section>
        <TitledFieldset sheet={sheet} first={fieldPath(at, 'kind')} title={words.title({ number: n })}>
          {fields}
        </TitledFieldset>
      </section>
    ),
    adding(next, present) {
      // The next option is most likely of the same kind as the last, and for the same role.
      const copyFromLastOption = (name: string): Entry => [
        fieldPath(next, name),
        sheet.get(fieldPath(present.at(-1) ?? next, name)),
      ];
      const isLike = !['', 'change-rules'].includes(copyFromLastOption('kind')[1]);
      return (
        <div class="another">
          <EditButton
            edit={
              isLike
                ? [copyFromLastOption('kind'), copyFromLastOption('role')]
                : [[fieldPath(next, 'kind'), 'resolution']]
            }
            look="btn line"
          >
            {words.add}
          </EditButton>
          <span class="hint">{words.statusQuo}</span>
        </div>
      );
    },
  });
}

function chooseOneInput(sheet: Sheet): Input<ChooseOne> {
  const words = sheet.words.options;
  const all = optionsInput(sheet);
  const methods = ELECTION_METHODS.map((method) => [method, ...words.method[method]] as const);
  const ties = ELECTION_TIES.map((tie) => [tie, words.tie[tie]] as const);
  return groupInput(sheet, {
    options: { ...all, read: (at, before = []) => assignOptionCodes(all.read(at, before) ?? [], before) },
    method: radioInput(sheet, { label: words.method.label }, methods, 'approval'),
    tie: radioInput(sheet, { label: words.tie.label, hint: words.tie.hint }, ties, 'status-quo'),
  });
}

function anyMeasureInput(sheet: Sheet, standing: EditMode): Input<Measure> {
  const single = singleMeasureInput(sheet, standing);
  const several = chooseOneInput(sheet);
  const election = electionInput(sheet);
  const isChoice = sheet.get('kind') === 'choose-one';
  const asChoice = (before?: Measure) => (before?.kind === 'choose-one' ? before : undefined);
  const asSingle = (before?: Measure) => (before?.kind === 'choose-one' ? undefined : before);
  const other: Input<Measure> = {
    fill(measure, at) {
      if (measure.kind !== 'choose-one') return single.fill(measure, at);
      return sharedTermOf(measure)
        ? election.fill(measure, at)
        : [['kind', measure.kind], ...several.fill(measure, at)];
    },
    read: (at, before) =>
      isChoice
        ? { ...(several.read(at, asChoice(before)) as ChooseOne), kind: 'choose-one' }
        : single.read(at, asSingle(before)),
    show: (at, before) =>
      isChoice
        ? [<input type="hidden" name="kind" value="choose-one" />, several.show(at, asChoice(before))]
        : single.show(at, asSingle(before)),
  };
  return isElectionSheet(sheet) ? { ...election, fill: other.fill } : other;
}

/** The measure kinds of the proposal and of each of its options. */
const measureKindsOf = (sheet: Sheet): string[] => [
  sheet.get('kind'),
  ...(isElectionSheet(sheet) ? ['grant-role'] : []),
  ...sheet.keysUnder('options').map((n) => sheet.get(`options.${n}.kind`)),
];

/**
 * The input for ballot privacy, offering the levels that the charter allows. If the writer keeps the charter's default,
 * the proposal stores no level. Sealed ballots are rare, so unless they are the default, `sealed` shows that choice apart.
 */
function privacyInput(sheet: Sheet): Input<Privacy> & { readonly sealed: ComponentChildren } {
  const words = sheet.words.voting;
  const rules = sheet.visit.community?.rules ?? {};
  const measure: Measure = measureKindsOf(sheet).some(isAboutPerson)
    ? { kind: 'expel-member', person: '' }
    : { kind: 'resolution' };
  const like = { title: '', prose: '', measure };
  const allowed = PRIVACIES.filter(
    (one) => one === sheet.get('privacy') || privacyOf({ ...like, privacy: one }, rules),
  );
  const isImplicitDefault = (one: Privacy): boolean => one === privacyOf(like, rules) && one !== sheet.get('privacy');
  const options = allowed.map((one) => [isImplicitDefault(one) ? '' : one, ...words.privacy[one]] as const);
  const asked = { label: words.privacy.label, isOptional: true };
  const usual = options.filter(([value]) => value !== 'sealed');
  const sealed = options.find(([value]) => value === 'sealed');
  return {
    ...(radioInput(sheet, asked, options) as Input<Privacy>),
    show: (at) => radioInput(sheet, asked, usual).show(at),
    sealed: sealed && <RadioOption name="privacy" option={sealed} checked={sheet.get('privacy') === 'sealed'} />,
  };
}

function votingSettingsInput(sheet: Sheet): Input<Pick<ProposedText, 'privacy' | 'topic' | 'requires'>> {
  const words = sheet.words.voting;
  const topics = (sheet.visit.community?.rules.delegation?.topics ?? []).map(
    (one) => [one, humaniseCode(one)] as const,
  );
  const topic = selectInput(sheet, { ...words.topic, isOptional: true }, topics);
  const privacy = privacyInput(sheet);
  const requires = requirementsInput(sheet);
  const renderRare = (at: string) => {
    const rare = [privacy.sealed, requires.show(at)];
    return (
      rare.some(Boolean) && (
        <details class="rare" open={sheet.get('privacy') === 'sealed' || !sheet.isBlank(at)}>
          <summary>{sheet.visit.words.frame.more}</summary>
          {rare}
        </details>
      )
    );
  };
  return groupInput(sheet, {
    privacy,
    topic: { ...topic, show: (at, before) => (topics.length > 0 || before) && topic.show(at, before) },
    requires: { ...requires, show: renderRare },
  });
}

/** Builds the form for a proposal's text. `before` is the text being rewritten, if any. */
export function proposalTextForm(standing: EditMode, before?: ProposedText, { isAdmitted = false } = {}) {
  const buildInputs = (sheet: Sheet) => ({
    main: measureWithWordingInput(sheet, anyMeasureInput(sheet, standing)),
    vote: votingSettingsInput(sheet),
  });
  return {
    /** Returns the sheet prefilled with the earlier text, and with any `changes` to it. */
    filled(sheet: Sheet, changes: readonly Entry[] = []): Sheet {
      const { main, vote } = buildInputs(sheet);
      return before
        ? sheet.with([...main.fill(before, ''), ...vote.fill(before, ''), fillBody(before), ...changes])
        : sheet;
    },
    /** Parses the form into a proposal's text. @throws Rejection naming every invalid field */
    read(sheet: Sheet): ProposedText {
      const { main, vote } = buildInputs(sheet);
      const said = main.read('', before);
      const { decidedBy: _, ...text } = vote.read('', { ...before, ...said }) as ProposedText;
      sheet.assertValid();
      return { ...text, ...readBody(sheet) };
    },
    show(sheet: Sheet) {
      const { main, vote } = buildInputs(sheet);
      const kinds = measureKindsOf(sheet);
      // An emergency vote is always open and cannot wait for other proposals, so it has no settings.
      if (isUrgentSheet(sheet)) return [<input type="hidden" name={URGENT} value="true" />, main.show('', before)];
      const listsMembers = standing === 'open' || kinds[0] === 'choose-one';
      return (
        <>
          {!sheet.isBlank('again') && <input type="hidden" name="again" value={sheet.get('again')} />}
          {listsMembers && kinds.some(isAboutPerson) && <MemberSearch sheet={sheet} />}
          {main.show('', before)}
          <BodyField
            sheet={sheet}
            staysWithMembers={isAdmitted && !before?.decidedBy}
            protocol={before && 'protocol' in before.measure ? before.measure.protocol : undefined}
          />
          <details class="rare" open={['privacy', 'topic', 'requires'].some((name) => !sheet.isBlank(name))}>
            <summary>{sheet.words.voting.title}</summary>
            {vote.show('', before)}
          </details>
          {standing === 'open' && <KindSwitcher sheet={sheet} at="" label={sheet.words.otherKind} />}
        </>
      );
    },
  };
}

export type TextForm = ReturnType<typeof proposalTextForm>;
