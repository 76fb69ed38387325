// Renders a session's agenda and minutes as Markdown.
import { msOf, type Day, type Instant } from '#kernel';
import type { Language } from '#messages';
import { markdownDocument, escapeMarkdown } from './markdown.ts';
import type { MinutedEvent, Entry, Minutes } from './minutes/minutes.inquiry.ts';
import type { AgreementRow } from './minutes/minutes.queries.ts';
import { paperWordsIn, type PaperWords } from './record.words.ts';
import type { AgendaItem } from './session.events.ts';
import type { Certificate } from '../proposal-state/certificate.ts';
import type { SessionRow } from './sessions.queries.ts';

/** The session details and formatting functions that the agenda and the minutes share. */
export interface SessionDocument {
  readonly language: Language;
  readonly community: string;
  readonly kind: string;
  readonly title: string;
  readonly place: string;
  readonly reasons: string | null;
  readonly agenda: readonly AgendaItem[];
  readonly agreements: readonly AgreementRow[];
  /** The later session that approved the minutes, and who confirmed that. */
  readonly approval?: { readonly title: string; readonly beginsAt: Instant; readonly by: string };
  /** A proposal's title; undefined where the reader may not see it. */
  readonly titleOf: (proposal: string) => string | undefined;
  /** A person's name. Undefined if the reader is not a member, or the name was erased. */
  readonly nameOf: (person: string) => string | undefined;
  /** Formats a time (milliseconds since 1970) in the community's language and time zone. */
  readonly when: (time: number) => string;
  readonly day: (time: number) => Day;
}

const renderByline = ({ nameOf }: SessionDocument, words: PaperWords, person: string | undefined): string => {
  const name = person === undefined ? undefined : nameOf(person);
  return name === undefined ? '' : ` ${words.by} ${escapeMarkdown(name)}`;
};

const renderHeaderLines = ({ kind, community, place, reasons }: SessionDocument, words: PaperWords): string[] => [
  `${kind === 'emergency' ? words.emergency : words.session} ${words.of} ${[community, place].filter(Boolean).map(escapeMarkdown).join(', ')}.`,
  ...(reasons === null ? [] : ['', `${words.why}: ${escapeMarkdown(reasons)}`]),
];

const renderAgendaItem = ({ titleOf }: SessionDocument, words: PaperWords, item: AgendaItem): string =>
  'words' in item
    ? escapeMarkdown(item.words)
    : `**${escapeMarkdown(titleOf(item.proposal) ?? words.unseen)}** (${words.proposal} \`${item.proposal}\`, ${words.text} ${item.textRevision})`;

const renderAgendaItems = (paper: SessionDocument, words: PaperWords): string[] =>
  paper.agenda.map((item, index) => `${index + 1}. ${renderAgendaItem(paper, words, item)}`);

export function renderAgenda(
  paper: SessionDocument,
  {
    convened,
    begins,
    ends,
    convenedBy,
  }: { readonly convened: number; readonly begins: number; readonly ends: number; readonly convenedBy: string },
): string {
  const words = paperWordsIn(paper.language);
  const times = [
    `- ${words.begins}: ${paper.when(begins)}`,
    `- ${words.ends}: ${paper.when(ends)}`,
    `- ${words.convened}: ${paper.when(convened)}${renderByline(paper, words, convenedBy)}`,
  ];
  return markdownDocument(`${words.agenda}: ${escapeMarkdown(paper.title)}`, [
    renderHeaderLines(paper, words),
    times,
    [`## ${words.agenda}`],
    paper.agenda.length > 0 ? renderAgendaItems(paper, words) : [words.emptyAgenda],
  ]);
}

function describeCounts(certificate: Certificate, { counts }: PaperWords): string {
  if ('election' in certificate)
    return counts.election({
      ballots: certificate.ballots,
      abstain: certificate.abstain,
      elected: certificate.election.winners?.join(', ') || certificate.election.elected,
    });
  if (!('yes' in certificate)) return counts.none;
  const plain = counts.plain({ yes: certificate.yes, no: certificate.no, abstain: certificate.abstain });
  return certificate.hands ? counts.hands({ counts: plain, present: certificate.hands.present }) : plain;
}

/** Describes a vote's outcome and counts. */
export function describeVoteResult(language: Language, certificate: Certificate): string {
  const words = paperWordsIn(language);
  return `${words.outcome[certificate.outcome]} (${describeCounts(certificate, words)})`;
}

/** Describes an event in the minutes. `emphasis` is the markup to put around a vote's outcome. */
function describeEvent(deed: MinutedEvent, words: PaperWords, emphasis = ''): string {
  const { done } = words;
  switch (deed.type) {
    case 'ProposalCertified': {
      const outcome = emphasis + words.outcome[deed.data.outcome] + emphasis;
      return done.ProposalCertified({ outcome, counts: describeCounts(deed.data, words), roll: deed.data.roll });
    }
    case 'ProposalFrozen':
      return done.ProposalFrozen({ isEmergency: Boolean(deed.data.emergency) });
    case 'ProposalReturned':
      return done.ProposalReturned(deed.data);
    case 'VotingExtended':
      return done.VotingExtended(deed.data);
    case 'EnactmentFailed':
      return deed.data.partly ? words.partlyEnacted : done.EnactmentFailed(deed.data);
    default:
      return done[deed.type]();
  }
}

/** Describes an event in the minutes as plain text, without Markdown. */
export const describeMinutedEvent = (language: Language, deed: MinutedEvent): string =>
  describeEvent(deed, paperWordsIn(language));

/** The tellers, if this event is the result of a show of hands. */
export const tellersIn = (deed: MinutedEvent): readonly string[] =>
  (deed.type === 'ProposalCertified' && deed.data.hands?.tellers) || [];

function renderAgreements(paper: SessionDocument, words: PaperWords): string[][] {
  const lines = paper.agreements.map(({ text, who, due }) => {
    const task = [who && paper.nameOf(who), due && words.due({ day: due })].filter(Boolean).join(', ');
    return `- ${escapeMarkdown(text)}${task && ` (${escapeMarkdown(task)})`}`;
  });
  return lines.length > 0 ? [[`## ${words.agreed}`], [words.notEnforced], lines] : [];
}

function renderApproval({ approval, day, nameOf }: SessionDocument, words: PaperWords): string {
  if (!approval) return `- ${words.unapproved}`;
  const { title, beginsAt, by } = approval;
  return `- ${escapeMarkdown(words.approved({ title, day: day(msOf(beginsAt)), name: nameOf(by) }))}`;
}

/** A session that was entered afterwards has only its day and its agreements. */
export function renderEnteredMinutes(paper: SessionDocument, row: SessionRow, enteredAt: Instant): string {
  const words = paperWordsIn(paper.language);
  return markdownDocument(`${words.minutes}: ${escapeMarkdown(paper.title)}`, [
    renderHeaderLines(paper, words),
    [
      `- ${words.held}: ${paper.day(msOf(row.beginsAt))}`,
      `- ${words.entered}: ${paper.when(msOf(enteredAt))}${renderByline(paper, words, row.convenedBy)}`,
      renderApproval(paper, words),
    ],
    ...renderAgreements(paper, words),
  ]);
}

export function renderMinutes(paper: SessionDocument, { opened, closed, present, notes, handled }: Minutes): string {
  const words = paperWordsIn(paper.language);
  const formatLogPosition = (position: number): string => `(${words.position} ${position})`;
  const course = [
    `- ${words.opened}: ${paper.when(opened.time)}${renderByline(paper, words, opened.by)}. ${formatLogPosition(opened.position)}`,
    closed
      ? `- ${words.closed}: ${paper.when(closed.time)}${renderByline(paper, words, closed.by)}. ${formatLogPosition(closed.position)}`
      : `- ${words.stillOpen}`,
    ...(closed ? [renderApproval(paper, words)] : []),
  ];
  const renderEntryLine = ({ position, time, what }: Entry): string => {
    const tellers = tellersIn(what).flatMap((person) => paper.nameOf(person) ?? []);
    const countedBy = tellers.length > 0 ? ` ${words.tellers}: ${escapeMarkdown(tellers.join(', '))}.` : '';
    return `- ${paper.when(time)}: ${describeEvent(what, words, '**')}.${countedBy} ${formatLogPosition(position)}`;
  };
  const names = present
    .flatMap((person) => paper.nameOf(person) ?? [])
    .map(escapeMarkdown)
    .toSorted();
  const attendance = [`${words.present({ count: present.length })}${names.length > 0 ? `: ${names.join(', ')}` : ''}.`];
  const deeds = handled.flatMap(({ proposal, title, entries }) => [
    [`### ${escapeMarkdown(title)}`],
    [`(${words.proposal} \`${proposal}\`)`],
    entries.map(renderEntryLine),
  ]);
  const noted = notes.map(
    ({ item, note, position }) =>
      `- ${renderAgendaItem(paper, words, item)}: ${escapeMarkdown(note)} ${formatLogPosition(position)}`,
  );
  return markdownDocument(`${words.minutes}: ${escapeMarkdown(paper.title)}`, [
    renderHeaderLines(paper, words),
    course,
    [`## ${words.presence}`],
    attendance,
    [`## ${words.agenda}`],
    paper.agenda.length > 0 ? renderAgendaItems(paper, words) : [words.emptyMinutes],
    ...(noted.length > 0 ? [[`## ${words.noted}`], noted] : []),
    ...renderAgreements(paper, words),
    ...(deeds.length > 0 || paper.agreements.length === 0 ? [[`## ${words.handled}`]] : []),
    ...(deeds.length > 0 || paper.agreements.length > 0 ? deeds : [[words.nothing]]),
  ]);
}
