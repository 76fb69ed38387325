// Lists cases and disputed votes, plus the reader's latest handovers, from which a case can be opened.
import type { CaseRow } from '../index.ts';
import type { TransferRow } from '#custody';
import type { Instant } from '#kernel';
import type { Page } from '#runtime';
import type { Visit } from '#web/visit.ts';
import { CaseItems } from './parts.tsx';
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

function OlderLink({
  visit,
  name,
  next,
}: {
  readonly visit: Visit;
  readonly name: string;
  readonly next: string | undefined;
}) {
  return next === undefined ? null : (
    <a class="btn line" href={visit.to(`/cases?${name}=${encodeURIComponent(next)}`)}>
      {visit.words.readable.next}
    </a>
  );
}

function Votes({ visit, votes }: Props) {
  const { list, broughtBy } = visit.words.cases;
  return (
    <section>
      <h2>{list.votes}</h2>
      {votes.rows.length === 0 && <p class="soft">{list.noVotes}</p>}
      <ul class="news">
        {votes.rows.map(({ href, title, stage, by, openedAt }) => (
          <li>
            <a href={visit.to(href)}>{title}</a>
            <span>
              <b>{stage}.</b> {broughtBy(visit.name(by), visit.say.day(openedAt))}
            </span>
          </li>
        ))}
      </ul>
      <OlderLink visit={visit} name="votes" next={votes.next} />
    </section>
  );
}

function Handovers({ visit, tables, handovers }: Props) {
  const { list } = visit.words.cases;
  return (
    <section>
      <h2>{list.open}</h2>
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
    </section>
  );
}

export function ListPage(props: Props) {
  const { visit, tables, cases } = props;
  const { title, list } = visit.words.cases;
  return (
    <div class="cases">
      <h1>
        <b>{title}</b>
      </h1>
      <div class="two">
        <div>
          <section>
            <h2>{list.material}</h2>
            {cases.rows.length === 0 && <p class="soft">{list.noCases}</p>}
            <ul class="news">
              <CaseItems visit={visit} tables={tables} rows={cases.rows} />
            </ul>
            <OlderLink visit={visit} name="cursor" next={cases.next} />
          </section>
          {visit.viewer.member && <Votes {...props} />}
        </div>
        <div>
          <Handovers {...props} />
        </div>
      </div>
    </div>
  );
}
