// Generates titles for proposals that need no wording of their own, such as one to repeal a protocol.
import { withoutIsolates } from '#messages';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { generateTitle, inMood, regenerateTitles } from '#governance/proposal-state/generated-titles.ts';
import { sharedTermOf, type Measure, type ProposedText } from '#governance/proposal-state/measure.ts';
import { seatsOf } from '#governance/proposal-state/seats.ts';
import { isElectionSheet } from './election.fields.tsx';
import type { Sheet } from './fields/sheet.ts';
import { subjectIdsOf, subjectChoicesFor } from './subjects.fields.tsx';
import { statesItsReasons, urgentTitleOf } from './urgent.ts';

/** A title has at most 200 characters. This leaves room for the words around the name. */
const MAX_NAME_LENGTH = 130;

export const isAboutPerson = (kind: string): boolean => ['grant-role', 'recall-role', 'expel-member'].includes(kind);

export const needsTitle = (sheet: Sheet, kind: string): boolean =>
  !isAboutPerson(kind) &&
  !Object.hasOwn(sheet.words.titles, kind) &&
  !isElectionSheet(sheet) &&
  !statesItsReasons(sheet);

/** Titles are public, so a title about a member contains no name. Pages insert the name for readers who may see it. */
export function generateProposalTitle(sheet: Sheet, measure: Measure): string | undefined {
  if ('person' in measure) return generateTitle(measure, sheet.visit.say.language);
  const { elections } = sheet.visit.words.decisions;
  const term = sharedTermOf(measure);
  if (term) return withoutIsolates(elections.title({ posts: elections.posts[term.role]({ count: seatsOf(measure) }) }));
  if (statesItsReasons(sheet)) return shortenToExcerpt(withoutIsolates(urgentTitleOf(sheet, measure)), MAX_NAME_LENGTH);
  if (!Object.hasOwn(sheet.words.titles, measure.kind)) return undefined;
  const subject = subjectChoicesFor(sheet, measure.kind);
  const name = 'name' in measure ? measure.name : subject?.name(subjectIdsOf(subject, measure).slice(0, 1));
  const shortName = shortenToExcerpt(name ?? '', MAX_NAME_LENGTH);
  const titleFor = sheet.words.titles[measure.kind as keyof Sheet['words']['titles']];
  return withoutIsolates(titleFor({ title: shortName, party: shortName }));
}

export const hasGeneratedTitle = (sheet: Sheet, text: ProposedText): boolean =>
  regenerateTitles(inMood(text, 'done'), () => undefined, sheet.visit.say.language).title ===
  generateProposalTitle(sheet, text.measure);
