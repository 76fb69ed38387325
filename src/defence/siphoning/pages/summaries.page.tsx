// The summaries of outside parties on the defence page.
import type { ComponentChildren } from 'preact';
import { isolate } from '#messages';
import { maySeeAllParties, type Group, type MaterialSummary, type Summary } from '../index.ts';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { partySummaryPath, type SummaryNames } from './summary-names.ts';
import { ReportAttemptButton } from './reports.page.tsx';

export type SummaryWithTrend = Summary & { readonly trend: readonly number[] };

export interface SummariesData {
  readonly names: SummaryNames;
  readonly shown: readonly SummaryWithTrend[];
  /** The parties that did not fit among the full summaries. They are listed as links only. */
  readonly others: readonly Group[];
}

/** The maximum number of items in each of a summary's lists. The party's own page shows them all. */
const MOST_LISTED = 3;
const [BAR, GAP, HEIGHT] = [14, 3, 40];

const sumOf = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

export function WeeklyRefusalsChart({ visit, weeks }: { readonly visit: Visit; readonly weeks: readonly number[] }) {
  const { trend, noTrend } = visit.words.siphoning;
  const most = Math.max(...weeks);
  if (most === 0) return <span>{noTrend}</span>;
  const half = weeks.length / 2;
  const [before, lately] = [sumOf(weeks.slice(0, half)), sumOf(weeks.slice(half))];
  return (
    <span class="trend">
      <svg width={weeks.length * (BAR + GAP) - GAP} height={HEIGHT} aria-hidden="true">
        {weeks.map((n, week) => {
          const height = n === 0 ? 2 : Math.max(5, Math.round((n / most) * HEIGHT));
          const look = n === 0 ? 'f-line' : 'f-dulse';
          return <rect x={week * (BAR + GAP)} y={HEIGHT - height} width={BAR} height={height} class={look} />;
        })}
      </svg>
      <span>{trend({ count: lately, lately: visit.say.number(lately), before: visit.say.number(before) })}</span>
    </span>
  );
}

function TruncatedList({ visit, items }: { readonly visit: Visit; readonly items: readonly ComponentChildren[] }) {
  const { andMore, nothing } = visit.words.siphoning;
  if (items.length === 0) return <>{nothing}</>;
  return (
    <>
      {items.slice(0, MOST_LISTED).map((item, n) => [n > 0 && ', ', item])}
      {items.length > MOST_LISTED && ` ${andMore({ count: items.length - MOST_LISTED })}`}
    </>
  );
}

/** For each rule, the materials that it refused. The rule with the most refusals comes first. */
function groupByRule(materials: readonly MaterialSummary[]) {
  const refusals = materials.flatMap(({ material, refusedBy }) => refusedBy.map((one) => ({ ...one, material })));
  return [...Map.groupBy(refusals, ({ rule }) => rule)]
    .map(([rule, alike]) => ({
      rule,
      refused: sumOf(alike.map(({ refused }) => refused)),
      materials: alike.map(({ material }) => material),
    }))
    .toSorted((a, b) => b.refused - a.refused);
}

function PartySummary({ visit, names, summary }: { visit: Visit; names: SummaryNames; summary: SummaryWithTrend }) {
  const { say, words } = visit;
  const { siphoning } = words;
  const { party, affiliates, materials, patterns, reports, refused, trend } = summary;
  const asked = materials.filter((one) => one.asked > 0).toSorted((a, b) => b.asked - a.asked);
  const got = materials.flatMap(({ material, received }) => received.map((amount) => names.what(amount, material)));
  const withOccurrenceCount = (text: string, n: number): string =>
    `${isolate(text)} (${siphoning.times({ count: n, formatted: say.number(n) })})`;
  return (
    <li>
      <h3>
        <a href={visit.to(partySummaryPath(party))}>{visit.name(party)}</a>
      </h3>
      {affiliates.length > 0 && (
        <p class="soft">{siphoning.togetherWith({ affiliates: say.list(affiliates.map((one) => visit.name(one))) })}</p>
      )}
      <dl>
        {(asked.length > 0 || reports === 0) && (
          <>
            <dt>{siphoning.asked}</dt>
            <dd>
              <TruncatedList
                visit={visit}
                items={asked.map((one) => withOccurrenceCount(names.stuff(one.material), one.asked))}
              />
            </dd>
          </>
        )}
        <dt>{siphoning.refused}</dt>
        <dd>
          {refused === 0 && siphoning.nothing}
          {groupByRule(materials).map((one) => (
            <span class="own-line">
              <TruncatedList visit={visit} items={one.materials.map(names.stuff)} />
              <Phrase
                of={siphoning.byRule({
                  rule: names.rule(one.rule),
                  times: siphoning.times({ count: one.refused, formatted: say.number(one.refused) }),
                })}
              />
            </span>
          ))}
        </dd>
        <dt>{siphoning.received}</dt>
        <dd>
          <TruncatedList visit={visit} items={got} />
        </dd>
        {refused > 0 && (
          <>
            <dt>{siphoning.trendTitle}</dt>
            <dd>
              <WeeklyRefusalsChart visit={visit} weeks={trend} />
            </dd>
          </>
        )}
        {reports > 0 && (
          <>
            <dt>{siphoning.reports.short}</dt>
            <dd>
              <a href={`${visit.to(partySummaryPath(party))}#reports`}>{siphoning.reports.count({ count: reports })}</a>
            </dd>
          </>
        )}
        {patterns.length > 0 && (
          <>
            <dt>{siphoning.patterns.title}</dt>
            <dd>
              {patterns.slice(0, MOST_LISTED).map((pattern) => (
                <span class="own-line">{names.pattern(pattern)}</span>
              ))}
              <a href={`${visit.to(partySummaryPath(party))}#patterns`}>
                {siphoning.patterns.see({ count: patterns.length })}
              </a>
            </dd>
          </>
        )}
      </dl>
    </li>
  );
}

export function PartySummariesSection({ visit, names, shown, others }: SummariesData & { readonly visit: Visit }) {
  const { siphoning } = visit.words;
  return (
    <Section title={maySeeAllParties(visit.viewer) ? siphoning.title : siphoning.ownTitle}>
      {shown.length === 0 && <p class="soft">{siphoning.none}</p>}
      <ReportAttemptButton visit={visit} />
      <ul class="summaries">
        {shown.map((summary) => (
          <PartySummary visit={visit} names={names} summary={summary} />
        ))}
      </ul>
      {others.length > 0 && (
        <details>
          <summary>{siphoning.others({ count: others.length })}</summary>
          <p class="foot">
            {others.map(([party]) => (
              <a href={visit.to(partySummaryPath(party))}>{visit.name(party)}</a>
            ))}
          </p>
        </details>
      )}
    </Section>
  );
}
