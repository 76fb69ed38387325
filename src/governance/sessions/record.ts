// Renders a session's agenda and minutes as Markdown.
import type { NoticeLanguage } from '#community';
import { documentOf, inLine } from './markdown.ts';
import type { Deed, Entry, Minutes } from './minutes.ts';
import { PAPER_WORDS, type PaperWords } from './record.words.ts';
import type { AgendaItem } from './session.events.ts';
import type { Certificate } from '../voting/certificate.ts';

/** The session details and formatting functions that the agenda and the minutes share. */
export interface Paper {
  readonly language: NoticeLanguage;
  readonly community: string;
  readonly kind: string;
  readonly title: string;
  readonly place: string;
  readonly reasons: string | null;
  readonly agenda: readonly AgendaItem[];
  /** A proposal's title; undefined where the reader may not see it. */
  readonly titleOf: (proposal: string) => string | undefined;
  /** A person's name. Undefined if the reader is not a member, or the name was erased. */
  readonly nameOf: (person: string) => string | undefined;
  /** Formats a time (milliseconds since 1970) in the community's language and time zone. */
  readonly when: (time: number) => string;
}

const by = ({ nameOf }: Paper, words: PaperWords, person: string | undefined): string => {
  const name = person === undefined ? undefined : nameOf(person);
  return name === undefined ? '' : ` ${words.by} ${inLine(name)}`;
};

const headed = ({ kind, community, place, reasons }: Paper, words: PaperWords): string[] => [
  `${kind === 'emergency' ? words.emergency : words.session} ${words.of} ${inLine(community)}, ${inLine(place)}.`,
  ...(reasons === null ? [] : ['', `${words.why}: ${inLine(reasons)}`]),
];

const itemOf = ({ titleOf }: Paper, words: PaperWords, item: AgendaItem): string =>
  'words' in item
    ? inLine(item.words)
    : `**${inLine(titleOf(item.proposal) ?? words.unseen)}** (${words.proposal} \`${item.proposal}\`, ${words.text} ${item.textRevision})`;

const numbered = (paper: Paper, words: PaperWords): string[] =>
  paper.agenda.map((item, index) => `${index + 1}. ${itemOf(paper, words, item)}`);

export function agendaPaper(
  paper: Paper,
  {
    convened,
    begins,
    ends,
    convenedBy,
  }: { readonly convened: number; readonly begins: number; readonly ends: number; readonly convenedBy: string },
): string {
  const words = PAPER_WORDS[paper.language];
  const times = [
    `- ${words.begins}: ${paper.when(begins)}`,
    `- ${words.ends}: ${paper.when(ends)}`,
    `- ${words.convened}: ${paper.when(convened)}${by(paper, words, convenedBy)}`,
  ];
  return documentOf(`${words.agenda}: ${inLine(paper.title)}`, [
    headed(paper, words),
    times,
    [`## ${words.agenda}`],
    paper.agenda.length > 0 ? numbered(paper, words) : [words.emptyAgenda],
  ]);
}

function counted(certificate: Certificate, { counts }: PaperWords): string {
  if ('election' in certificate)
    return counts.election(certificate.ballots, certificate.abstain, certificate.election.elected);
  if (!('yes' in certificate)) return counts.none;
  const plain = counts.plain(certificate.yes, certificate.no, certificate.abstain);
  return certificate.hands ? counts.hands(plain, certificate.hands.present) : plain;
}

/** Describes a vote's outcome and counts. */
export function resultIn(language: NoticeLanguage, certificate: Certificate): string {
  const words = PAPER_WORDS[language];
  return `${words.outcome[certificate.outcome]} (${counted(certificate, words)})`;
}

/** Describes an event in the minutes. `emphasis` is the markup to put around a vote's outcome. */
function told(deed: Deed, words: PaperWords, stress = ''): string {
  if (deed.type === 'ProposalCertified')
    return words.done.ProposalCertified(
      stress + words.outcome[deed.data.outcome] + stress,
      counted(deed.data, words),
      deed.data.roll,
    );
  // The cast is safe: each event type's phrase takes that type's data.
  return (words.done[deed.type] as (data: Deed['data']) => string)(deed.data);
}

/** Describes an event in the minutes as plain text, without Markdown. */
export const deedInWords = (language: NoticeLanguage, deed: Deed): string => told(deed, PAPER_WORDS[language]);

/** The tellers, if this event is the result of a show of hands. */
export const tellersIn = (deed: Deed): readonly string[] =>
  (deed.type === 'ProposalCertified' && deed.data.hands?.tellers) || [];

export function minutesPaper(paper: Paper, { opened, closed, present, notes, handled }: Minutes): string {
  const words = PAPER_WORDS[paper.language];
  const at = (position: number): string => `(${words.position} ${position})`;
  const course = [
    `- ${words.opened}: ${paper.when(opened.time)}${by(paper, words, opened.by)}. ${at(opened.position)}`,
    closed
      ? `- ${words.closed}: ${paper.when(closed.time)}${by(paper, words, closed.by)}. ${at(closed.position)}`
      : `- ${words.stillOpen}`,
  ];
  const entryLine = ({ position, time, what }: Entry): string => {
    const tellers = tellersIn(what).flatMap((person) => paper.nameOf(person) ?? []);
    const countedBy = tellers.length > 0 ? ` ${words.tellers}: ${inLine(tellers.join(', '))}.` : '';
    return `- ${paper.when(time)}: ${told(what, words, '**')}.${countedBy} ${at(position)}`;
  };
  const names = present
    .flatMap((person) => paper.nameOf(person) ?? [])
    .map(inLine)
    .toSorted();
  const attendance = [`${words.present(present.length)}${names.length > 0 ? `: ${names.join(', ')}` : ''}.`];
  const deeds = handled.flatMap(({ proposal, title, entries }) => [
    [`### ${inLine(title)}`],
    [`(${words.proposal} \`${proposal}\`)`],
    entries.map(entryLine),
  ]);
  const noted = notes.map(
    ({ item, note, position }) => `- ${itemOf(paper, words, item)}: ${inLine(note)} ${at(position)}`,
  );
  return documentOf(`${words.minutes}: ${inLine(paper.title)}`, [
    headed(paper, words),
    course,
    [`## ${words.presence}`],
    attendance,
    [`## ${words.agenda}`],
    paper.agenda.length > 0 ? numbered(paper, words) : [words.emptyMinutes],
    ...(noted.length > 0 ? [[`## ${words.noted}`], noted] : []),
    [`## ${words.handled}`],
    ...(deeds.length > 0 ? deeds : [[words.nothing]]),
  ]);
}
