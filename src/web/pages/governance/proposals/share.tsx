// A ready message about a vote, a poll, a meeting or its minutes, for the group's chat. Its times are absolute, because it is read later.
import { Copyable } from '#web/pages/community/people/copyable.tsx';
import { LocalOnlyWarning } from '#web/pages/community/people/link.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { cityOfTimeZone } from '#web/kit/locales.ts';
import type { Visit } from '#web/visit.ts';
import { isPollOpen } from '#governance/polls/poll.ts';
import type { PollRow } from '#governance/polls/polls.queries.ts';
import { regenerateTitles } from '#governance/proposal-state/generated-titles.ts';
import { isVotingOpen, type ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import type { AgendaItemOnPage } from '../sessions/agenda.ts';
import { lineAsText, type Line } from '#governance/sessions/paper/line.ts';
import type { Paper } from '#governance/sessions/paper/paper.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';
import { isForCouncil } from '#community';
import { isDecisionPublic } from '#kernel';

/** A page that shows a message must list these scripts. Without them, the reader selects the text. */
export const SHARE_SCRIPTS = ['share', 'copy-text'];

export interface ChatMessage {
  readonly lines: readonly string[];
  readonly url: string;
}

const mayShare = ({ viewer, isPast }: Visit): boolean => viewer.member && !isPast;

/** Where decisions are public, a message may be posted anywhere. */
const isKeptBack = ({ viewer }: Visit, proposal: string): boolean =>
  viewer.decisionsArePublic === true && !isDecisionPublic(viewer, proposal);

const mayQuote = (visit: Visit, { key, shown }: ProposalRow): boolean => shown === 'public' && !isKeptBack(visit, key);

const withTimeZone = ({ words, say }: Visit, when: string): string =>
  words.sharing.localTime({ when, place: cityOfTimeZone(say.timeZone) });

/** Undefined unless the vote is open, and the reader may share it. */
export function composeVoteMessage(visit: Visit, row: ProposalRow, origin: string): ChatMessage | undefined {
  if (!mayShare(visit) || !isVotingOpen(row) || row.closesAt === null) return undefined;
  // A chat may have readers who are not members, so the title is the one that visitors see.
  const { title } = mayQuote(visit, row)
    ? regenerateTitles(row, () => undefined, visit.say.language)
    : { title: visit.words.sessions.unseen };
  const until = withTimeZone(visit, visit.say.end.moment(row.closesAt));
  const say = isForCouncil(row) ? visit.words.council.share : visit.words.sharing.vote;
  return { lines: [say({ title, until })], url: `${origin}/proposals/${row.key}` };
}

/** Undefined unless the poll is open, and the reader may share it. */
export function composePollMessage(visit: Visit, row: PollRow, origin: string): ChatMessage | undefined {
  if (!mayShare(visit) || !isPollOpen(row, visit.now)) return undefined;
  return { lines: [row.question, visit.words.sharing.poll], url: `${origin}/polls/${row.key}` };
}

/** Undefined unless people could still come to the meeting, and the reader may share it. */
export function composeMeetingMessage(
  visit: Visit,
  row: SessionRow,
  url: string,
  items: readonly Pick<AgendaItemOnPage, 'title' | 'isTakenOff' | 'proposal'>[],
): ChatMessage | undefined {
  const { state, kind, title, beginsAt, place } = row;
  if (!mayShare(visit) || state === 'closed' || row.endsAt <= visit.now) return undefined;
  const what = kind === 'emergency' ? 'emergency' : row.movedAt === null ? 'meeting' : 'moved';
  const heading = visit.words.sharing[state === 'called-off' ? 'calledOff' : what]({ title });
  const listed = state === 'called-off' ? [] : items.filter(({ isTakenOff }) => !isTakenOff);
  const agenda = listed.map(
    (item, index) =>
      `${index + 1}. ${item.proposal && !mayQuote(visit, item.proposal) ? visit.words.sessions.unseen : item.title}`,
  );
  const lines = [heading, withTimeZone(visit, visit.say.moment(beginsAt)), place];
  return { lines: agenda.length > 0 ? [...lines, '', `${visit.words.sessions.agenda}:`, ...agenda, ''] : lines, url };
}

/** What was agreed and decided, with the changes to it. Notes, and what objectors wrote, stay behind the link. */
export function composeMinutesMessage(
  visit: Visit,
  { title, held, parts }: Paper,
  url: string,
): ChatMessage | undefined {
  if (!mayShare(visit)) return undefined;
  const { sessions, sharing } = visit.words;
  const isOutcome = ({ kind }: Line): boolean => ['result', 'decision', 'agreement', 'struck'].includes(kind);
  const isShared = (line: Line): boolean => isOutcome(line) || (line.kind === 'change' && line.of !== 'note');
  const blocks = parts.flatMap(({ kind, passages }) =>
    passages.map(({ title: item, proposal, isForMembers, lines }) => {
      if (kind === 'approval') return lines.map(lineAsText);
      if (kind === 'since' || !lines.some(isOutcome)) return [];
      if (isForMembers || (proposal && isKeptBack(visit, proposal))) return [sessions.unseen];
      return [item ?? [], lines.filter(isShared).map((line) => `- ${lineAsText(line)}`)].flat();
    }),
  );
  const lines = parts.flatMap(({ passages }) => passages.flatMap((passage) => passage.lines));
  const objections = lines.filter(({ kind }) => kind === 'objection').length;
  const body = [...blocks, [sharing.fullMinutes({ objections })]].flatMap((block) =>
    block.length > 0 ? ['', ...block] : [],
  );
  return { lines: [`${sessions.minutes.title}: ${title}`, held, ...body], url };
}

interface Props {
  readonly visit: Visit;
  readonly message: ChatMessage | undefined;
  /** Unfolds it, and gives it the page's main button. */
  readonly isMain?: boolean;
  /** Warns that this message is the only announcement. */
  readonly isOnlyNotice?: boolean;
}

export function ShareSection({ visit, message, isMain = false, isOnlyNotice = false }: Props) {
  if (!message) return null;
  const { sharing, joining } = visit.words;
  const { lines, url } = message;
  const text = [...lines, url].join('\n');
  return (
    <section class="fold share no-print">
      <details open={isMain}>
        <summary>{sharing.title}</summary>
        {isOnlyNotice && (
          <p>
            <b>{sharing.nobodyTold}</b>
          </p>
        )}
        <LocalOnlyWarning visit={visit} url={url} />
        <p>{sharing.how}</p>
        <Copyable visit={visit} text={text} label={sharing.copy} variant="secondary">
          <ButtonLink
            variant={isMain ? 'primary' : 'secondary'}
            href={`mailto:?body=${encodeURIComponent(text.toWellFormed())}`}
            data-share={url}
            data-text={text}
            data-copied={joining.link.copied}
          >
            {sharing.send}
          </ButtonLink>
        </Copyable>
      </details>
    </section>
  );
}
