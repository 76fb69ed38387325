// Lays out a session's agenda and minutes as Markdown.
import { msOf } from '#kernel';
import type { SessionRow } from '../sessions.queries.ts';
import { lineAsText, type Line, type Passage, type Voice } from './line.ts';
import { escapeMarkdown, markdownDocument } from './markdown.ts';
import type { Paper } from './paper.ts';

type Called = Pick<
  SessionRow,
  'kind' | 'council' | 'title' | 'place' | 'reasons' | 'agenda' | 'beginsAt' | 'endsAt' | 'convenedAt' | 'convenedBy'
>;

const renderHeader = (
  { words }: Voice,
  community: string,
  { kind, council, place }: Pick<Called, 'kind' | 'council' | 'place'>,
): string =>
  `${kind === 'emergency' ? words.emergency : council ? words.council.session : words.session} ${words.of} ${[community, place].filter(Boolean).map(escapeMarkdown).join(', ')}.`;

/** @param titles those of the agenda's proposals that the reader may see, by the item's place on it */
export function renderAgenda(
  voice: Voice,
  community: string,
  row: Called,
  titles: readonly (string | undefined)[],
): string {
  const { words, when, nameOf } = voice;
  const convener = nameOf(row.convenedBy);
  const items = row.agenda.map((item, index) =>
    'words' in item
      ? `${index + 1}. ${escapeMarkdown(item.words)}`
      : `${index + 1}. **${escapeMarkdown(titles[index] ?? words.unseen)}** (${words.proposal} \`${item.proposal}\`, ${words.text} ${item.textRevision})`,
  );
  return markdownDocument(`${words.parts.agenda}: ${escapeMarkdown(row.title)}`, [
    [renderHeader(voice, community, row)],
    row.reasons === null ? [] : [`${words.why}: ${escapeMarkdown(row.reasons)}`],
    [
      `- ${words.begins}: ${when(msOf(row.beginsAt))}`,
      `- ${words.ends}: ${when(msOf(row.endsAt))}`,
      `- ${words.convened}: ${when(msOf(row.convenedAt))}${convener ? ` ${words.by} ${escapeMarkdown(convener)}` : ''}`,
    ],
    [`## ${words.parts.agenda}`],
    items.length > 0 ? items : [words.emptyAgenda],
  ]);
}

export function renderMinutes(
  voice: Voice,
  community: string,
  called: Pick<Called, 'kind' | 'council'>,
  paper: Paper,
): string {
  const { words } = voice;
  function renderLine(line: Line): string {
    const { strong, position } = line;
    const text = escapeMarkdown(lineAsText(line));
    return `- ${strong ? text.replace(strong, '**$&**') : text}${position ? ` (${words.position} ${position})` : ''}`;
  }
  const renderPassage = ({ title, number, proposal, lines }: Passage): string[][] => [
    title === undefined ? [] : [`### ${number ? `${number}. ` : ''}${escapeMarkdown(title)}`],
    proposal === undefined ? [] : [`(${words.proposal} \`${proposal}\`)`],
    lines.map(renderLine),
  ];
  return markdownDocument(`${words.minutes}: ${escapeMarkdown(paper.title)}`, [
    [renderHeader(voice, community, { ...called, place: paper.place })],
    [`${words.held}: ${paper.held}`],
    ...paper.parts.flatMap(({ heading, passages }) => [[`## ${heading}`], ...passages.flatMap(renderPassage)]),
  ]);
}
