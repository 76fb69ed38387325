// The forms for recording, correcting and striking out an agreement, and for entering a past session.
import { IsIn, IsUUID, ValidateIf } from 'class-validator';
import { BODIES, councilFlagOf, hasCouncil } from '#community';
import { notFound } from '#http';
import { defined } from '#kernel';
import { IsText, Optional, PublicText, IsLines, nonEmptyLinesOf } from '#validation';
import { commandForm } from '#web/command-form/command-form.ts';
import { dayKind, lineKind, type FieldKind } from '#web/command-form/fields.tsx';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Field, Radios } from '#web/kit/form.tsx';
import { searchMembers, MAX_LISTED } from '#web/kit/members.ts';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import {
  CorrectAgreement,
  EnterPastSession,
  MAX_AGREEMENT_LENGTH,
  PastSession,
  RecordAgreement,
  StatedAgreement,
  StrikeAgreement,
} from '#governance/sessions/minutes/minutes.commands.ts';
import { textOf } from '#governance/sessions/minutes/minutes.queries.ts';
import { termsOf } from '#governance/sessions/minutes/minutes.rows.ts';
import { MAX_AGREEMENTS } from '#governance/sessions/minutes/minutes.ts';
import type { SessionTables } from '#governance/sessions/sessions.queries.ts';
import type { RecordStanding } from '#governance/proposal-state/record-standing.ts';
import { readRecordStanding } from '#governance/sessions/records/standing.ts';
import { listRecordedVotes } from '../../council-table/records.ts';
import { readRecordTables } from '../../council-table/standing.ts';
import { loadSession, publicIfSessionIs } from '../subject.ts';

class FilledAgreement extends StatedAgreement {
  @Optional()
  @IsUUID()
  readonly replaces?: string;
}

class FilledNewAgreement extends FilledAgreement {
  @Optional()
  @IsUUID()
  readonly itemId?: string;

  @Optional()
  @IsUUID()
  readonly decision?: string;
}

class FilledCorrection extends FilledAgreement {
  @IsUUID()
  readonly agreement!: string;
}

/** The text is typed while people talk, so the cursor is already there. */
const focusedText: FieldKind = {
  Input: ({ field, initial }) => (
    <Field {...field} value={initial?.toString()} rows={3} autofocus={!field.visit.refused} />
  ),
  read: (typed, name) => typed.get(name)?.replaceAll('\r\n', '\n').trim(),
};

async function loadAgreement(visit: Visit) {
  const { agreement: id = '' } = visit.params;
  const subject = await loadSession(visit);
  const agreement = subject.tables.agreement.get(id) ?? notFound('agreement', id);
  return { ...subject, href: `/agreements/${id}`, agreement };
}

const canHaveTask = (standing: RecordStanding): boolean => standing === 'unconfirmed' || standing === 'carried';

/** The session, the item that the agreement comes under, if any, and the council's votes under that item. */
async function loadItem(visit: Visit) {
  const subject = await loadSession(visit);
  const itemId = visit.submittedField('hidden.itemId') ?? visit.query['item'];
  const listed = textOf(subject.tables, subject.row.key).items.find(({ id }) => id === itemId);
  const details = listed && 'words' in listed && (
    <p class="soft">{visit.words.minutes.under({ item: listed.words })}</p>
  );
  const tables = await readRecordTables(visit);
  const votes = listRecordedVotes(visit, tables.governance, subject.row.key).filter(
    ({ table }) =>
      (table.item ?? (listed && table.proposal)) === itemId &&
      canHaveTask(readRecordStanding(tables, table, visit.now)),
  );
  const isForMembers = !publicIfSessionIs(
    visit,
    subject.row.key,
    listed && 'proposal' in listed ? listed.id : undefined,
  );
  return {
    ...subject,
    details,
    isForMembers,
    itemId,
    decisions: votes.map(({ row }) => ({ id: row.key, name: row.title })),
  };
}

type SessionSubject = Awaited<ReturnType<typeof loadSession>>;

/** The earlier sessions' agreements that still stand, and the one that is already chosen. */
function listReplaceable({ say, params }: Visit, text: string | undefined, { tables, row }: SessionSubject) {
  const { agreement } = tables;
  const chosen = agreement.get(agreement.get(params['agreement'] ?? '')?.replaces ?? '');
  const standing = (['standing', 'to-do'] as const)
    .flatMap(
      (state) => agreement.find({ where: { state }, order: 'newest', limit: MAX_LISTED, ...defined({ text }) }).rows,
    )
    .filter(({ key, agreedAt }) => agreedAt < row.beginsAt && key !== chosen?.key);
  return [...(chosen ? [chosen] : []), ...standing].map((one) => ({
    id: one.key,
    name: `${say.day(one.agreedAt)}: ${shortenToExcerpt(one.text, 70)}`,
  }));
}

const pickers = { who: searchMembers, replaces: listReplaceable };

/** The decision refuses an earlier agreement that was struck out while the form was open. */
const withEarlierSession = <T extends FilledAgreement>({ replaces, ...filled }: T, { agreement }: SessionTables) => ({
  ...filled,
  ...(replaces && { replaces: { session: agreement.get(replaces)?.session ?? filled.session, agreement: replaces } }),
});

/** Asked only under an item that has a vote. Its latest is preselected. */
const decisionKind: FieldKind = {
  Input({ field, options }) {
    if (options.length === 0) return <></>;
    const choices = [...options.map(({ id, name }) => [id, name] as const), ['', field.visit.words.form.none] as const];
    return <Radios {...field} options={choices} value={options.at(-1)?.id} />;
  },
  read: (typed, name) => typed.get(name) || undefined,
};

const agreementForm = commandForm(FilledNewAgreement, {
  path: 'sessions/:session/agreements',
  subject: loadItem,
  hidden: ({ itemId }) => defined({ itemId }),
  text({ minutes: { record }, councilTable }, subject) {
    const { title, text: label, decision, submit } = councilTable.giveTask;
    const fields = { ...record.fields, decision: { label: decision } };
    return subject?.row.council
      ? { ...record, title, fields: { ...fields, text: { label } }, submit }
      : { ...record, fields };
  },
  pickers: { ...pickers, decision: (_visit, _search, { decisions }) => decisions },
  lists: { text: focusedText, due: dayKind, decision: decisionKind },
  sample: () => ({ text: '…' }),
  sends: (filled, { tables }) => Object.assign(new RecordAgreement(), withEarlierSession(filled, tables)),
  next: ({ session, itemId }) => `/sessions/${session}#item-${itemId ?? 'other'}`,
});

const correctionForm = commandForm(FilledCorrection, {
  path: 'sessions/:session/agreements/:agreement/correction',
  subject: loadAgreement,
  text: ({ minutes }) => ({ ...minutes.record, ...minutes.correct }),
  pickers,
  lists: { text: focusedText, due: dayKind },
  saved: ({ agreement }) => termsOf(agreement),
  skipsUnchanged: true,
  sample: ({ agreement }) => ({ text: `${agreement.text}…` }),
  sends: (filled, { tables }) => Object.assign(new CorrectAgreement(), withEarlierSession(filled, tables)),
});

const removalForm = commandForm(StrikeAgreement, {
  path: 'sessions/:session/agreements/:agreement/removal',
  async subject(visit) {
    const subject = await loadSession(visit);
    const text = subject.tables.agreement.get(visit.params['agreement'] ?? '')?.text;
    return { ...subject, details: <UserText class="noted">{text}</UserText> };
  },
  text: (words) => words.minutes.strike,
});

class FilledPastSession extends PastSession {
  @Optional()
  @IsIn(BODIES)
  readonly body?: string;

  @ValidateIf(({ body }: FilledPastSession, agreements) => body !== 'council' || agreements !== undefined)
  @IsText(MAX_AGREEMENTS * (MAX_AGREEMENT_LENGTH + 1))
  @IsLines('agreementLines', MAX_AGREEMENTS, MAX_AGREEMENT_LENGTH)
  @PublicText('decision')
  readonly agreements?: string;
}

/** Asked only where there is a council. Nothing is preselected, since the answer cannot be changed afterwards. */
const whoMetKind: FieldKind = {
  Input({ field: { visit, name } }) {
    if (!hasCouncil(visit.community?.rules)) return <></>;
    const options = BODIES.toReversed().map((body) => [body, visit.words.council.bodies[body][0]] as const);
    return <Radios visit={visit} name={name} {...visit.words.minutes.enter.fields.body} options={options} required />;
  },
  read: (typed, name) => typed.get(name),
};

/** Only a council's meeting can do without agreements, because its votes are recorded next. */
const pastAgreementsKind: FieldKind = {
  Input({ field }) {
    const { label, hint } = field.visit.words.minutes.enter.fields.agreements;
    const isNeeded = !hasCouncil(field.visit.community?.rules);
    const hints = isNeeded ? hint : `${hint} ${field.visit.words.councilTable.votesComeNext}`;
    return <Field {...field} label={label} hint={hints} required={isNeeded} rows={5} />;
  },
  read: (typed, name) => typed.get(name)?.replaceAll('\r\n', '\n').trim() || undefined,
};

const pastSessionForm = commandForm(FilledPastSession, {
  path: 'sessions/past',
  subject: ({ words }) => ({ title: words.sessions.back, href: '/sessions' }),
  text: (words) => words.minutes.enter,
  lists: { body: whoMetKind, heldOn: dayKind, agreements: pastAgreementsKind, place: lineKind },
  initial: (_, { words }) => ({ title: words.minutes.earlier }),
  sample: () => ({ heldOn: '2000-01-01', title: '…', agreements: '…' }),
  sends: ({ agreements = '', body, ...filled }) =>
    Object.assign(new EnterPastSession(), filled, councilFlagOf({ council: body === 'council' }), {
      agreements: nonEmptyLinesOf(agreements).map((text) => ({ text })),
    }),
  next: ({ body, agreements }, { id }) =>
    `/sessions/${id}/${body === 'council' && !agreements ? 'council-votes' : 'minutes'}`,
});

export const agreementForms = [agreementForm, correctionForm, removalForm, pastSessionForm];
