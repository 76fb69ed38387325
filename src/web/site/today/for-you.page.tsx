// A member's Today.
import type { RoomOnToday } from '#web/pages/governance/room/lead.tsx';
import type { BackupStatus } from '#http';
import type { ComponentChildren } from 'preact';
import { renderAnnouncedRelinkings, renderOwnRelinking } from '#web/pages/community/people/announcement.page.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { ConfirmEmailPrompt } from '#web/kit/unconfirmed.tsx';
import type { Visit } from '#web/visit.ts';
import { renderStarts } from '../frame/starts.tsx';
import { renderBackupWarnings, renderLastBackup } from './backup.page.tsx';
import { Columns } from './columns.page.tsx';
import { renderEntries } from './entries.page.tsx';
import type { ForYouShown } from './for-you.ts';
import { describeFounding } from './founding.ts';
import type { NextStep } from './guide.ts';
import { renderChecklist, renderNoEmailHint, renderWelcome } from './hints.page.tsx';
import { Greeting, ToDoList } from './to-do.page.tsx';
import type { ToDo } from './to-do.ts';
import { renderOutsideAudit } from './audit.page.tsx';
import { ReportSomething } from '#web/pages/defence/defence-log/report-something.tsx';
import { renderRestoreNotice } from '#web/pages/community/restores/restore-notice.tsx';

interface Props {
  readonly visit: Visit;
  readonly shown: ForYouShown;
  readonly room: RoomOnToday;
  readonly steps: readonly NextStep[];
  /** The live pages that are running. */
  readonly live: ComponentChildren;
  /** Whether to warn that the service cannot send email. */
  readonly noEmail: boolean;
  readonly isMailDown: boolean;
  /** The reader's address, if it has yet to be confirmed. */
  readonly unconfirmed: string | undefined;
  readonly backup: BackupStatus | undefined;
}

const MailDown = ({ visit: { words } }: Pick<Props, 'visit'>) => (
  <section class="tip">
    <h2>{words.today.mailDown.title}</h2>
    <p>
      {words.today.mailDown.ask} <a href="/my-page/notices#test">{words.today.mailDown.test}</a>
    </p>
  </section>
);

const renderStartAndReport = (visit: Visit) => [
  <More visit={visit} label={visit.words.today.start}>
    {renderStarts(visit)}
  </More>,
  <ReportSomething visit={visit} />,
];

/** @param count how many things wait for the reader. If none does, the headline suggests what to do. */
function renderHeadline(visit: Visit, count: number, hasChecklist: boolean) {
  const { today, decisions } = visit.words;
  const guide = hasChecklist && count === 0 && today.guide.headline({ community: visit.community?.name ?? '' });
  const sentence = describeFounding(visit) ?? guide;
  const propose = !sentence && <ButtonLink href="/proposals/new">{decisions.propose}</ButtonLink>;
  return (
    <Headline actions={visit.viewer.member && count === 0 && [propose, ...renderStartAndReport(visit)]}>
      {sentence ? <Phrase of={sentence} /> : <Greeting visit={visit} count={count} />}
    </Headline>
  );
}

const hasAlarm = ({ toDos }: ForYouShown): boolean => toDos.some(({ task }) => task.urgency === 'alarm');

/** Whether the vote at the top of the page, with the alarms above it, already says all that this row would. */
function isInLead({ isLive, lead, leadPath }: RoomOnToday, { task, others, report }: ToDo): boolean {
  if (!isLive || !lead) return false;
  if (task.kind === 'incidents') return others.length === 0 && !report;
  return task.kind === 'ballots' && task.href === leadPath;
}

function renderToDosAndAllClear(props: Props) {
  const { visit, shown, room } = props;
  const listed = shown.toDos.filter((toDo) => !isInLead(room, toDo));
  const toDos = listed.length > 0 && <ToDoList visit={visit} toDos={listed} notes={shown.notes} />;
  const allClear = renderEntries(visit, visit.words.incidents.allClear, shown.allClear);
  const restored = renderRestoreNotice(visit, 'everything');
  // An all-clear must never stand above an alarm that is still on.
  return hasAlarm(shown) ? [toDos, allClear, restored] : [allClear, restored, toDos];
}

export function ForYou(props: Props) {
  const { visit, shown, room, steps, live, noEmail, unconfirmed, backup } = props;
  const { today } = visit.words;
  const { toDos, notes, news, lately, comingUp } = shown;
  const ownRelinking = renderOwnRelinking(visit);
  const count = toDos.length + (ownRelinking ? 1 : 0);
  const checklist = renderChecklist(visit, steps, count === 0);
  // Comments on the reader's own ideas and proposals must not be pushed off a phone's screen by hints.
  const isNewsFirst = news.some(({ subject }) => notes.has(subject));
  const newsSection = renderEntries(visit, today.news.title, news);
  const page = (
    <>
      {renderHeadline(visit, count, Boolean(checklist))}
      <ErrorSummary visit={visit} labels={{}} />
      <Columns
        main={[
          ownRelinking,
          ...renderToDosAndAllClear(props),
          ...room.announced,
          visit.viewer.member && count > 0 && <div class="acts start-or-report">{renderStartAndReport(visit)}</div>,
          ...renderAnnouncedRelinkings(visit),
          unconfirmed !== undefined && <ConfirmEmailPrompt visit={visit} address={unconfirmed} />,
          props.isMailDown && <MailDown visit={visit} />,
          ...(backup ? renderBackupWarnings({ visit, ...backup }) : []),
          isNewsFirst && newsSection,
          renderWelcome(visit),
          renderOutsideAudit(visit),
          checklist,
        ]}
        side={[
          live,
          !isNewsFirst && newsSection,
          renderEntries(visit, today.lately, lately),
          renderEntries(visit, today.comingUp, comingUp),
          noEmail && renderNoEmailHint(visit),
          backup && renderLastBackup({ visit, ...backup }),
        ]}
      />
    </>
  );
  if (!room.isLive) return page;
  const mark = visit.refused ? undefined : 'in-place';
  return (
    <>
      <div data-live={mark}>{room.lead}</div>
      <div data-live={mark}>{page}</div>
    </>
  );
}
