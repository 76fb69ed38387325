// The wall's cards. Each is left out when it has nothing to show.
import type { ComponentChildren } from 'preact';
import { RECENT_DAYS } from '#web/pages/defence/defence-log/kept.tsx';
import { describeStart } from '#web/pages/governance/proposals/start.ts';
import type { Instant } from '#kernel';
import { describeDeadline } from '#web/pages/personal/my-page/deadline.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Phrase } from '#web/kit/phrase.tsx';
import { QrCode } from '#web/kit/qr.tsx';
import { RollBar } from '#web/kit/roll.tsx';
import type { VoteShown } from '#web/pages/governance/voting/open-votes.ts';
import type { Visit } from '#web/visit.ts';
import { CustodyChart, hasWeightMoved } from '../dashboards/charts.tsx';
import { listKeptParts } from '../dashboards/kept.tsx';
import { formatAlike, describeLeftAgainst } from '../dashboards/wording.ts';
import { MAX_ROWS, type WallShown } from './wall.ts';

const MAX_CARDS = 3;
/** A title is never cut, but a longer one is set smaller. */
const LONG_TITLE = 70;
const SHORT_CHARTER = 80;
const MAX_CHARTER_LENGTH = 320;

interface Row {
  readonly title: ComponentChildren;
  readonly detail?: string | undefined;
  readonly figure?: string | undefined;
  readonly bar?: ComponentChildren;
}

/**
 * The styles show as many whole rows as fit. Only the browser knows which is the last, so each row carries the line
 * that would follow it.
 */
const renderRows = (rows: readonly Row[], more?: (rest: { count: number }) => string) => (
  <ul class={more ? 'wall-rows with-rest' : 'wall-rows'}>
    {rows.slice(0, MAX_ROWS).map(({ title, detail, figure, bar }, index) => (
      <li data-more={index + 1 < rows.length ? more?.({ count: rows.length - index - 1 }) : undefined}>
        <p>
          <bdi class={typeof title === 'string' && title.length > LONG_TITLE ? 'long' : undefined}>{title}</bdi>
          {detail && <small>{detail}</small>}
        </p>
        {figure && <b>{figure}</b>}
        {bar}
      </li>
    ))}
  </ul>
);

const renderCard = (title: string, ...content: ComponentChildren[]) => (
  <section>
    <h2>{title}</h2>
    {content}
  </section>
);

/** The time of day matters only at the end. */
const describeClose = (visit: Visit, at: Instant): string =>
  visit.say.end.daysFromNow(at) > 1 ? visit.say.end.day(at) : visit.formatDeadline(at);

function voteRow(visit: Visit, { title, closesAt, bar, turnout }: VoteShown): Row {
  const { words, say } = visit;
  const closes = words.displays.wall.closes({ when: describeClose(visit, closesAt) });
  if (bar) {
    const counts = words.decisions.counted({ yes: say.number(bar.yes), no: say.number(bar.no) });
    return { title, detail: `${closes} ${counts}`, bar: <RollBar visit={visit} vote={bar} /> };
  }
  const voted =
    turnout && words.displays.wall.voted({ voted: say.number(turnout.cast), roll: say.number(turnout.roll) });
  return { title, detail: voted ? `${closes} ${voted}` : closes };
}

/** The open votes, or else the latest results. */
function renderVotes(visit: Visit, { votes, decided }: WallShown) {
  const { displays, today } = visit.words;
  const open = votes.map((vote) => voteRow(visit, vote));
  if (open.length > 0) return renderCard(displays.wall.votes, renderRows(open, displays.wall.moreOpen));
  const results = decided.map(({ title, detail, vote }): Row => {
    const certificate = vote?.certificate;
    if (!certificate || !('yes' in certificate)) return { title, detail };
    const { roll, yes, no, abstain } = certificate;
    return { title, detail, bar: <RollBar visit={visit} vote={{ roll, yes, no, abstain }} /> };
  });
  return results.length > 0 && renderCard(today.lately, renderRows(results));
}

function renderInForce(visit: Visit, { inForce }: WallShown) {
  const { words, say } = visit;
  const { wall } = words.displays;
  const rows = inForce.map(({ title, state, keptFromOutsiders: kept, phases, leftAgainst }): Row => {
    if (state === 'suspended') return { title, detail: words.dashboards.protocols.states.suspended };
    const breaches = describeLeftAgainst(visit, leftAgainst);
    if (breaches) return { title, detail: wall.broken({ breaches, days: RECENT_DAYS, count: kept?.count ?? 0 }) };
    if (!kept?.count) return { title, detail: words.dashboards.protocols.since({ day: describeStart(visit, phases) }) };
    const parts = say.list(listKeptParts(visit, kept).map(({ text }) => text));
    return { title, detail: wall.kept({ parts, days: RECENT_DAYS }), figure: say.number(kept.count) };
  });
  return rows.length > 0 && renderCard(wall.inForce, renderRows(rows, wall.moreInForce));
}

function renderMaterial(visit: Visit, { year, stocks }: WallShown) {
  const { wall } = visit.words.displays;
  const format = formatAlike(
    visit,
    stocks.map(({ inStock, unit }) => ({ amount: inStock, unit })),
  );
  const rows = stocks.map(({ name, inStock, lent, unit }) => ({
    title: name,
    detail:
      lent && lent !== '0'
        ? visit.words.dashboards.custody.lent({ amount: format({ amount: lent, unit }) })
        : undefined,
    figure: format({ amount: inStock, unit }),
  }));
  const chart = hasWeightMoved({ visit, dashboard: year }) && (
    <CustodyChart visit={visit} dashboard={year} links={false} />
  );
  const largest = rows.length > 0 && (
    <div class="wall-stocks">
      <h3>{wall.stocks}</h3>
      {renderRows(rows)}
    </div>
  );
  return (
    (chart || largest) &&
    renderCard(
      wall.material,
      <div class="wall-material">
        {chart}
        {largest}
      </div>,
    )
  );
}

function renderComingUp(visit: Visit, { deadlines }: WallShown) {
  const rows = deadlines.map((deadline): Row => {
    const { what, when } = describeDeadline(visit, deadline);
    return { title: <Phrase of={what} links={false} />, detail: when };
  });
  return rows.length > 0 && renderCard(visit.words.today.comingUp, renderRows(rows));
}

function renderCharter({ words, community }: Visit) {
  const text = shortenToExcerpt(community?.charterText ?? '', MAX_CHARTER_LENGTH);
  return renderCard(
    words.charter.title,
    <p class={text.length > SHORT_CHARTER ? 'charter-words' : 'charter-words short'}>{words.people.said({ text })}</p>,
  );
}

function renderInvitation({ words, origin }: Visit) {
  const { takePart, scan } = words.displays.wall;
  return renderCard(
    takePart,
    <p>{scan}</p>,
    <p class="soft small">{words.today.howToJoin}</p>,
    <QrCode text={origin} label={origin} isLasting />,
  );
}

/** The last three stand in for what a young community does not have yet. */
const CARDS = [renderVotes, renderInForce, renderMaterial, renderComingUp, renderCharter, renderInvitation];

export function renderCards(visit: Visit, shown: WallShown): ComponentChildren[] {
  const cards: ComponentChildren[] = [];
  for (const render of CARDS) {
    const card = cards.length < MAX_CARDS && render(visit, shown);
    if (card) cards.push(card);
  }
  return cards;
}
