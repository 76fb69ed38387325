// Puts every field of a proposal's text into words, so that two texts can be compared.
import { FOUNDING_RULES } from '#community';
import { holdsView } from '#custody';
import { fileUsesView, isFileGone } from '#defence/defence-log';
import { readsCommunity } from '#kernel';
import { clauseInWords, humaniseCode, protocolInWords } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';
import { findAttachment } from '#governance/deliberation/attachments.queries.ts';
import type { RevisionRow } from '#governance/deliberation/texts.queries.ts';
import { textsView } from '#governance/deliberation/texts.view.ts';
import {
  isElection,
  sharedTermOf,
  singleMeasuresOf,
  type Measure,
  type ProposedText,
  type SingleMeasure,
} from '#governance/proposal-state/measure.ts';
import { expectedPrivacyOf } from '#governance/proposal-state/privacy.ts';
import { findVisibleProposal } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { describeAttachment } from '../deliberation/attachments.tsx';
import { describeMeasureEffects, writtenProseOf } from './effect.ts';

export type ComparedText = Pick<RevisionRow, keyof ProposedText | 'proposal'>;

export interface FieldInWords {
  readonly label: string;
  /** Undefined or empty if the field does not apply. */
  readonly text: string | undefined;
  /** A long text is compared word by word. */
  readonly isLong?: true;
  /** Tells apart values that read the same, such as two proposals with one title. It is never shown. */
  readonly identity?: string;
}

/** Reads the views that name what a text refers to. */
export async function readFieldSources(visit: Visit) {
  const [tables, texts, holds, uses] = await Promise.all([
    visit.read(protocolStatusView),
    visit.read(textsView),
    visit.read(holdsView),
    visit.readPresent(fileUsesView),
  ]);
  return { visit, tables, texts, holds, uses };
}

export type FieldSources = Awaited<ReturnType<typeof readFieldSources>>;

type KeysOfEach<T> = T extends unknown ? keyof T : never;

/** The fields of measures that `describeMeasureEffects` covers. */
type EffectField =
  | 'barrier'
  | 'clauses'
  | 'decision'
  | 'ends'
  | 'from'
  | 'kind'
  | 'name'
  | 'once'
  | 'options'
  | 'party'
  | 'partyKind'
  | 'person'
  | 'place'
  | 'purpose'
  | 'replaces'
  | 'replacesHolders'
  | 'role'
  | 'rules'
  | 'runoff'
  | 'scope'
  | 'seats'
  | 'text'
  | 'transit'
  | 'until';

/** A new field of a text or a measure does not compile until it has words. */
type Field = keyof ProposedText | Exclude<KeysOfEach<Measure>, EffectField>;

/** One line for each option that `describe` has words for, or for the measure itself. */
const describeEach = (measure: Measure, describe: (one: SingleMeasure) => string | undefined): string =>
  singleMeasuresOf(measure)
    .flatMap((one) => describe(one) ?? [])
    .join('\n');

const FIELDS: Readonly<Record<Field, (text: ComparedText, sources: FieldSources) => FieldInWords>> = {
  title: ({ title }, { visit }) => ({ label: visit.words.record.compare.facts.title, text: title }),
  prose: (text, { visit }) => ({
    label: visit.words.record.compare.facts.text,
    text: writtenProseOf(visit, text),
    isLong: true,
  }),
  measure: ({ measure }, { visit, tables }) => ({
    label: visit.words.record.compare.facts.says,
    text: describeMeasureEffects(visit, measure, tables).join('\n'),
    isLong: true,
  }),
  protocol: ({ measure }, { visit }) => ({
    label: visit.words.decisions.fields.protocol,
    text: describeEach(measure, (one) => ('protocol' in one ? protocolInWords(visit, one.protocol) : undefined)),
  }),
  reasons: ({ measure }, { visit }) => ({
    label: visit.words.decisions.proposing.measures.reasons.label,
    text: describeEach(measure, (one) => (one.kind === 'raise-barrier' ? one.reasons : undefined)),
    isLong: true,
  }),
  clause: ({ measure }, { visit, tables }) => ({
    label: visit.words.decisions.proposing.subjects.suspension.label,
    text: describeEach(measure, (one) => {
      if (one.kind !== 'ratify-suspension') return undefined;
      const clause = tables.protocol.get(one.protocol)?.clauses.find(({ id }) => id === one.clause);
      return clause ? clauseInWords(visit, clause) : humaniseCode(one.clause);
    }),
  }),
  // A proposal is public, but the place of a hold is not.
  hold: ({ measure }, { visit, holds }) => ({
    label: visit.words.decisions.proposing.subjects.hold.label,
    text: describeEach(measure, (one) =>
      one.kind === 'repeat-hold' && readsCommunity(visit.viewer) ? holds.hold.get(one.hold)?.location : undefined,
    ),
  }),
  origin: ({ measure }, { visit }) => ({
    label: visit.words.decisions.fields.origin,
    text: describeEach(measure, (one) => (one.kind === 'adopt-protocol' ? one.origin?.community : undefined)),
  }),
  method({ measure }, { visit }) {
    const { proposing, elections } = visit.words.decisions;
    const { label, ...methods } = proposing.options.method;
    if (!isElection(measure)) return { label, text: undefined };
    return { label, text: sharedTermOf(measure) ? elections.form.method[measure.method] : methods[measure.method][0] };
  },
  tie({ measure }, { visit }) {
    const { proposing, elections } = visit.words.decisions;
    const words = { ...proposing.options.tie, ...(sharedTermOf(measure) && elections.form.tie) };
    return { label: words.label, text: isElection(measure) ? words[measure.tie] : undefined };
  },
  privacy(text, { visit }) {
    const { charter, decisions } = visit.words;
    const [privacy] =
      decisions.proposing.voting.privacy[expectedPrivacyOf(text, visit.community?.rules ?? FOUNDING_RULES)];
    return { label: charter.rules.privacy, text: text.privacy ? privacy : decisions.fields.byDefault({ privacy }) };
  },
  decidedBy({ decidedBy }, { visit }) {
    const { who, bodies } = visit.words.council;
    return { label: who, text: bodies[decidedBy][0] };
  },
  topic({ topic }, { visit }) {
    const { proposing, fields } = visit.words.decisions;
    return { label: proposing.voting.topic.label, text: topic === null ? fields.noTopic : humaniseCode(topic) };
  },
  requires({ requires }, { visit, tables }) {
    const { proposing, fields } = visit.words.decisions;
    const ids = requires.toSorted();
    const titles = ids.map((id) => {
      const other = findVisibleProposal(tables, visit.viewer, id);
      return other ? visit.words.people.said({ text: other.title }) : proposing.voting.notPublic;
    });
    const text = titles.length === 0 ? fields.noProposal : visit.say.list(titles);
    return { label: fields.requires, text, identity: ids.join() };
  },
  attachments({ proposal, attachments }, { visit, texts, uses }) {
    const files = attachments
      .flatMap((id) => findAttachment(texts, visit, proposal, id) ?? [])
      .filter(({ hash }) => !isFileGone(uses, visit.viewer, hash));
    const text = files.map((file) => describeAttachment(visit, file)).join(', ');
    return { label: visit.words.record.compare.facts.files, text };
  },
};

/** Every text has the same fields, in the same order. */
export const describeTextFields = (text: ComparedText, sources: FieldSources): FieldInWords[] =>
  Object.values(FIELDS).map((describe) => describe(text, sources));

/** The fields that differ between two lists of the same fields. `replaces` is a field's earlier text. */
export const listChangedFields = (before: readonly FieldInWords[], after: readonly FieldInWords[]) =>
  after.flatMap(({ label, text = '', isLong, identity }, index) => {
    const replaces = before[index]?.text ?? '';
    const isSame = text === replaces && identity === before[index]?.identity;
    return isSame ? [] : { label, text, replaces, isLong };
  });
