// The fields of a whole proposal: what it does, its title and reasons, and how it is voted on.
import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { PRIVACIES, type Privacy } from '#community';
import {
  ELECTION_METHODS,
  ELECTION_TIES,
  privacyOf,
  type ChooseOne,
  type Measure,
  type Option,
  type ProposedText,
  type SingleMeasure,
} from '#governance';
import { materialWord } from '#web/kit/clause.ts';
import { codeOf } from '#web/kit/code.ts';
import { EditButton, group, list, Part } from './fields/groups.tsx';
import { requirements } from './fields/named.tsx';
import { join, type Entry, type Input, type Sheet } from './fields/sheet.ts';
import { pick, radios, text } from './fields/values.tsx';
import { singleMeasure, type Standing } from './measures.fields.tsx';
import { OtherKinds } from './starts.tsx';
import { MemberSearch } from './subjects.fields.tsx';
import { isAboutPerson, isGenerated, needsTitle, titleFor } from './titles.ts';

type Wording = Pick<ProposedText, 'title' | 'prose'>;

/**
 * The title and prose fields. The title field is shown only if no title can be generated, or if somebody has already
 * written one.
 */
function wording(sheet: Sheet, at: string): Input<Wording> {
  const { words } = sheet;
  const kind = sheet.get(join(at, 'kind'));
  const isOptional = !needsTitle(sheet, kind);
  const hint = isOptional ? words.ownTitleHint : kind === 'choose-one' ? words.publicTitleHint : undefined;
  const title = text(sheet, { label: words.title, hint, isOptional }, 200);
  const prose =
    at === ''
      ? text(sheet, { label: isOptional ? words.whyAlone : words.why, hint: words.whyHint }, 50_000, 4)
      : text(sheet, { label: words.options.details, isOptional: true }, 50_000, 2);
  const isHidden = isOptional && sheet.isBlank(join(at, 'title'));
  return group(sheet, { title: isHidden ? { ...title, show: () => null } : title, prose });
}

/** Derives a new protocol's code from its title, never reusing an earlier protocol's code. */
function withCode<M extends Measure>(sheet: Sheet, measure: M, title: string): M {
  if (measure.kind !== 'adopt-protocol' || Object.hasOwn(measure, 'protocol')) return measure;
  const code = codeOf(title);
  const isFree =
    code !== '' && sheet.choices.governance.milestone.list({ where: { about: code }, limit: 1 }).rows.length === 0;
  // Submitting the same form twice must give the same code.
  const suffix = hash('sha256', sheet.get('idempotency-key')).slice(0, 4);
  return { ...measure, protocol: isFree ? code : `${code || 'protocol'}-${suffix}` };
}

/**
 * A measure with its title and prose. Their fields are not nested, so that a URL can prefill them with
 * `?kind=…&person=…`.
 */
function worded<M extends Measure>(sheet: Sheet, measure: Input<M>): Input<ProposedText<M>> {
  return {
    fill(value, at) {
      const title: Entry[] = isGenerated(sheet, value) ? [] : [[join(at, 'title'), value.title]];
      const prose: Entry[] = at !== '' && value.prose === value.title ? [] : [[join(at, 'prose'), value.prose]];
      return [...measure.fill(value.measure, at), ...title, ...prose];
    },
    read(at, before) {
      const does = measure.read(at, before?.measure);
      const typed: Partial<Wording> | undefined = wording(sheet, at).read(at);
      if (!does || !sheet.isSound) return undefined;
      // If the measure is unchanged, keep its generated title, so that the title does not switch language.
      const isSame = before && isGenerated(sheet, before) && isDeepStrictEqual(does, before.measure);
      const title = typed?.title ?? (isSame ? before.title : (titleFor(sheet, does) as string));
      return { ...before, title, prose: typed?.prose ?? title, measure: withCode(sheet, does, title) };
    },
    show(at, before) {
      const parts = [measure.show(at, before?.measure), wording(sheet, at).show(at)];
      // In a vote between options, show the question above the options.
      return sheet.get(join(at, 'kind')) === 'choose-one' ? parts.toReversed() : parts;
    },
  };
}

/** Gives new options numbered codes, because a code made from a title could contain a member's name. */
function withCodes(options: readonly Option[], before: readonly Option[]): readonly Option[] {
  const taken = new Set(before.map(({ option }) => option));
  return options.map((one) => {
    if (taken.has(one.option)) return one;
    let n = 1;
    while (taken.has(`option-${n}`)) n += 1;
    taken.add(`option-${n}`);
    return { ...one, option: `option-${n}` };
  });
}

/** Whether an earlier option gives the same person the same role, for the same term. */
function isCandidateAgain(sheet: Sheet, at: string): boolean {
  if (sheet.get(join(at, 'kind')) !== 'grant-role' || sheet.isBlank(join(at, 'person'))) return false;
  const isSame = (other: string): boolean =>
    ['kind', 'person', 'role', 'until'].every((name) => sheet.get(join(other, name)) === sheet.get(join(at, name)));
  return (
    sheet
      .keysUnder('options')
      .map((n) => join('options', n))
      .find(isSame) !== at
  );
}

function choice(sheet: Sheet): Input<ChooseOne> {
  const words = sheet.words.options;
  const one = worded<SingleMeasure>(sheet, singleMeasure(sheet, 'option')) as Input<Option>;
  const all = list<Option>(sheet, {
    item: {
      ...one,
      read: (at, before) =>
        isCandidateAgain(sheet, at)
          ? sheet.fault(join(at, 'person'), sheet.words.subjects.member.label, 'candidateTwice')
          : one.read(at, before),
      show: (at, before) => (
        <>
          {sheet.get(join(at, 'kind')) === 'resolution' && <p class="hint">{words.wordsOnly}</p>}
          {one.show(at, before)}
          <OtherKinds sheet={sheet} at={at} label={words.otherKind} />
        </>
      ),
    },
    remove: words.remove,
    fewest: 2,
    frame: (fields, { at, n }) => (
      <section>
        <Part sheet={sheet} first={join(at, 'kind')} title={words.title(n)}>
          {fields}
        </Part>
      </section>
    ),
    adding(next, present) {
      // The next option is most likely of the same kind as the last, and for the same role.
      const like = (name: string): Entry => [join(next, name), sheet.get(join(present.at(-1) ?? next, name))];
      const isLike = !['', 'change-rules'].includes(like('kind')[1]);
      return (
        <div class="another">
          <EditButton
            edit={isLike ? [like('kind'), like('role')] : [[join(next, 'kind'), 'resolution']]}
            look="btn line"
          >
            {words.add}
          </EditButton>
          <span class="hint">{words.statusQuo}</span>
        </div>
      );
    },
  });
  const methods = ELECTION_METHODS.map((method) => [method, ...words.method[method]] as const);
  const ties = ELECTION_TIES.map((tie) => [tie, words.tie[tie]] as const);
  return group(sheet, {
    options: { ...all, read: (at, before = []) => withCodes(all.read(at, before) ?? [], before) },
    method: radios(sheet, { label: words.method.label }, methods, 'approval'),
    tie: radios(sheet, { label: words.tie.label }, ties, 'status-quo'),
  });
}

function anyMeasure(sheet: Sheet, standing: Standing): Input<Measure> {
  const [single, several] = [singleMeasure(sheet, standing), choice(sheet)];
  const isChoice = sheet.get('kind') === 'choose-one';
  const asChoice = (before?: Measure) => (before?.kind === 'choose-one' ? before : undefined);
  const asSingle = (before?: Measure) => (before?.kind === 'choose-one' ? undefined : before);
  return {
    fill: (measure, at) =>
      measure.kind === 'choose-one' ? [['kind', measure.kind], ...several.fill(measure, at)] : single.fill(measure, at),
    read: (at, before) =>
      isChoice
        ? { ...(several.read(at, asChoice(before)) as ChooseOne), kind: 'choose-one' }
        : single.read(at, asSingle(before)),
    show: (at, before) =>
      isChoice
        ? [<input type="hidden" name="kind" value="choose-one" />, several.show(at, asChoice(before))]
        : single.show(at, asSingle(before)),
  };
}

/** The measure kinds of the proposal and of each of its options. */
const kindsIn = (sheet: Sheet): string[] => [
  sheet.get('kind'),
  ...sheet.keysUnder('options').map((n) => sheet.get(`options.${n}.kind`)),
];

/**
 * Offers the privacy levels that the charter allows. If the writer keeps the charter's default, the proposal stores
 * none.
 */
function privacy(sheet: Sheet): Input<Privacy> {
  const words = sheet.words.voting;
  const rules = sheet.visit.community?.rules ?? {};
  const measure: Measure = kindsIn(sheet).some(isAboutPerson)
    ? { kind: 'expel-member', person: '' }
    : { kind: 'resolution' };
  const like = { title: '', prose: '', measure };
  const allowed = PRIVACIES.filter(
    (one) => one === sheet.get('privacy') || privacyOf({ ...like, privacy: one }, rules),
  );
  const isUnstated = (one: Privacy): boolean => one === privacyOf(like, rules) && one !== sheet.get('privacy');
  const options = allowed.map((one) => [isUnstated(one) ? '' : one, ...words.privacy[one]] as const);
  return radios(sheet, { label: words.privacy.label, isOptional: true }, options) as Input<Privacy>;
}

function voting(sheet: Sheet): Input<Pick<ProposedText, 'privacy' | 'topic' | 'requires'>> {
  const words = sheet.words.voting;
  const topics = (sheet.visit.community?.rules.delegation?.topics ?? []).map(
    (one) => [one, materialWord(one)] as const,
  );
  const topic = pick(sheet, { ...words.topic, isOptional: true }, topics);
  return group(sheet, {
    privacy: privacy(sheet),
    topic: { ...topic, show: (at, before) => (topics.length > 0 || before) && topic.show(at, before) },
    requires: requirements(sheet),
  });
}

/** Builds the form for a proposal's text. `before` is the text being rewritten, if any. */
export function textForm(standing: Standing, before?: ProposedText) {
  const parts = (sheet: Sheet) => ({ main: worded(sheet, anyMeasure(sheet, standing)), vote: voting(sheet) });
  return {
    /** Returns the sheet prefilled with the earlier text. */
    filled(sheet: Sheet): Sheet {
      const { main, vote } = parts(sheet);
      return before ? sheet.with([...main.fill(before, ''), ...vote.fill(before, '')]) : sheet;
    },
    /** @throws Rejection naming every invalid field */
    read(sheet: Sheet): ProposedText {
      const { main, vote } = parts(sheet);
      const said = main.read('', before);
      const text = vote.read('', { ...before, ...said });
      sheet.assertSound();
      return text as ProposedText;
    },
    show(sheet: Sheet) {
      const { main, vote } = parts(sheet);
      const kinds = kindsIn(sheet);
      const listsMembers = standing === 'open' || kinds[0] === 'choose-one';
      return (
        <>
          {listsMembers && kinds.some(isAboutPerson) && <MemberSearch sheet={sheet} />}
          {main.show('', before)}
          <details class="rare" open={['privacy', 'topic', 'requires'].some((name) => !sheet.isBlank(name))}>
            <summary>{sheet.words.voting.title}</summary>
            {vote.show('', before)}
          </details>
          {standing === 'open' && <OtherKinds sheet={sheet} at="" label={sheet.words.otherKind} />}
        </>
      );
    },
  };
}

export type TextForm = ReturnType<typeof textForm>;
