// Lists cases and disputed votes, plus the reader's latest handovers, from which a case can be opened.
import type { CaseRow } from '../index.ts';
import type { TransferRow } from '#custody';
import type { Instant } from '#kernel';
import type { Page } from '#runtime';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { CaseListItems } from './parts.tsx';
import { describeSubject, type SubjectTables } from './subject.ts';

export interface DisputedVote {
  readonly href: string;
  readonly title: string;
  readonly stage: string;
  readonly by: string;
  readonly openedAt: Instant;
}

interface Props {
  readonly visit: Visit;
  readonly tables: SubjectTables;
  readonly cases: Page<CaseRow>;
  readonly votes: Page<DisputedVote>;
  readonly handovers: readonly TransferRow[];
}

function DisputedVotesSection({ visit, votes }: Props) {
  const { list, broughtBy } = visit.words.cases;
  return (
    <Section title={list.votes}>
      {votes.rows.length === 0 && <p class="soft">{list.noVotes}</p>}
      <ul class="news">
        {votes.rows.map(({ href, title, stage, by, openedAt }) => (
          <li>
            <a href={visit.to(href)}>{title}</a>
            <span>
              <b>{stage}.</b> {broughtBy({ party: visit.name(by), day: visit.say.day(openedAt) })}
            </span>
          </li>
        ))}
      </ul>
      <Pager visit={visit} next={votes.next} path="/cases" param="votes" inline button />
    </Section>
  );
}

function RecentHandoversSection({ visit, tables, handovers }: Props) {
  const { list } = visit.words.cases;
  return (
    <Section title={list.open}>
      <p>{list.how}</p>
      {handovers.length > 0 && <h3 class="apart">{list.handovers}</h3>}
      <ul class="news">
        {handovers.map(({ key, material, settledAt, offeredAt }) => (
          <li>
            <a href={visit.to(`/transfers/${key}/arrival`)}>
              {describeSubject(visit, tables, { about: 'handover', subject: key, material }).title}
            </a>
            <span>{visit.say.dayAndTime(settledAt ?? offeredAt)}</span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

export function CaseListPage(props: Props) {
  const { visit, tables, cases } = props;
  const { title, list } = visit.words.cases;
  return (
    <div class="cases">
      <h1>
        <b>{title}</b>
      </h1>
      <div class="two">
        <div>
          <Section title={list.material}>
            {cases.rows.length === 0 && <p class="soft">{list.noCases}</p>}
            <ul class="news">
              <CaseListItems visit={visit} tables={tables} rows={cases.rows} />
            </ul>
            <Pager visit={visit} next={cases.next} path="/cases" inline button />
          </Section>
          {visit.viewer.member && <DisputedVotesSection {...props} />}
        </div>
        <div>
          <RecentHandoversSection {...props} />
        </div>
      </div>
    </div>
  );
}
