// A member's Today.
import type { RoomOnToday } from '#governance/room/pages/lead.tsx';
import type { BackupStatus } from '#http';
import type { ComponentChildren } from 'preact';
import { renderAnnouncedRelinkings, renderOwnRelinking } from '#community/people/pages/announcement.page.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { ConfirmEmailPrompt } from '#web/kit/unconfirmed.tsx';
import type { Visit } from '#web/visit.ts';
import { renderBackupWarnings, renderLastBackup } from './backup.page.tsx';
import { Columns } from './columns.page.tsx';
import { renderEntries } from './entries.page.tsx';
import type { ForYouShown } from './for-you.ts';
import { describeFounding } from './founding.ts';
import type { NextStep } from './guide.ts';
import { renderChecklist, renderNoEmailHint, renderWelcome } from './hints.page.tsx';
import { Greeting, ToDoList } from './to-do.page.tsx';

interface Props {
  readonly visit: Visit;
  readonly shown: ForYouShown;
  readonly room: RoomOnToday;
  readonly steps: readonly NextStep[];
  /** The live pages that are running. */
  readonly live: ComponentChildren;
  /** Whether to warn that the service cannot send email. */
  readonly noEmail: boolean;
  /** The reader's address, if it has yet to be confirmed. */
  readonly unconfirmed: string | undefined;
  readonly backup: BackupStatus | undefined;
}

export function ForYou({ visit, shown, room, steps, live, noEmail, unconfirmed, backup }: Props) {
  const { today, decisions, incidents, polls } = visit.words;
  const { toDos, allClear, notes, news, lately, comingUp } = shown;
  const ownRelinking = renderOwnRelinking(visit);
  const count = toDos.length + (ownRelinking ? 1 : 0);
  const checklist = renderChecklist(visit, steps, count === 0);
  const sentence =
    describeFounding(visit) ??
    (checklist && count === 0 && today.guide.headline({ community: visit.community?.name ?? '' }));
  // Comments on the reader's own ideas and proposals must not be pushed off a phone's screen by hints.
  const isNewsFirst = news.some(({ subject }) => notes.has(subject));
  const newsSection = renderEntries(visit, today.news.title, news);
  const allClearSection = renderEntries(visit, incidents.allClear, allClear);
  // An all-clear must never stand above an alarm that is still on.
  const hasAlarm = toDos.some(({ task }) => task.urgency === 'alarm');
  const leadsWithRoom = room.isLive && !hasAlarm;
  const listed = leadsWithRoom
    ? toDos.filter(({ task }) => task.kind !== 'ballots' || task.href !== room.leadPath)
    : toDos;
  const isIdle = !sentence && visit.viewer.member && count === 0;
  const propose = isIdle && <ButtonLink href="/proposals/new">{decisions.propose}</ButtonLink>;
  const ask = visit.viewer.member && (
    <ButtonLink variant="secondary" href="/polls/new">
      {polls.ask}
    </ButtonLink>
  );
  const page = (
    <>
      {room.isLive && <div>{leadsWithRoom && room.lead}</div>}
      <Headline actions={ask && count === 0 && [propose, ask]}>
        {sentence ? <Phrase of={sentence} /> : <Greeting visit={visit} count={count} />}
      </Headline>
      <ErrorSummary visit={visit} labels={{}} />
      <Columns
        main={[
          ownRelinking,
          !hasAlarm && allClearSection,
          listed.length > 0 && <ToDoList visit={visit} toDos={listed} notes={notes} />,
          hasAlarm && allClearSection,
          ...room.announced,
          ask && count > 0 && <p class="ask-the-group">{ask}</p>,
          ...renderAnnouncedRelinkings(visit),
          unconfirmed !== undefined && <ConfirmEmailPrompt visit={visit} address={unconfirmed} />,
          ...(backup ? renderBackupWarnings({ visit, ...backup }) : []),
          isNewsFirst && newsSection,
          renderWelcome(visit),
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
  return room.isLive && !visit.refused ? <div data-live="in-place">{page}</div> : page;
}
