// Lays out a meeting's minutes as the chapters of its case file.
import { composePaper, createVoice, lineAsText, titleOfPassage, type Minutes } from '#governance';
import type { Chapter, Telling } from './account.ts';

export function tellMeeting({ summary, say, names }: Telling, minutes: Minutes): Chapter[] {
  const voice = createVoice({
    language: say.language,
    timeZone: say.timeZone,
    isMember: true,
    nameOf: (person) => names.person(person),
    statementOf: ({ position }) => summary.disclosed?.statements[position],
  });
  const { held, place, parts } = composePaper(
    voice,
    {
      ...minutes,
      members: summary.stated.members,
      councillors: summary.stated.councillors,
      lapsed: summary.stated.lapsed,
      readAt: Date.parse(summary.at),
      terms: summary.wording?.votes,
    },
    { withWithdrawn: true },
  );
  return parts.flatMap(({ kind, heading, passages }) =>
    passages.map((passage) => ({
      heading: [heading, titleOfPassage(passage)].filter(Boolean).join(': '),
      paragraphs: [
        ...(kind === 'course' ? [[held, place].filter(Boolean).join(', ')] : []),
        ...passage.lines.map((line) => (line.kind === 'note' ? { quote: line.text } : lineAsText(line))),
      ],
    })),
  );
}
