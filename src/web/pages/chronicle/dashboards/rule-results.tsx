// What the pages of protocols and barriers say about whether they work: "Is it working?", and the folds with the details.
import type { ComponentChildren } from 'preact';
import { readBreachAmounts, sumByUnit } from '#custody';
import { clearanceOf } from '#defence/defence-log';
import { loadBreachesAbout } from '#web/pages/custody/breaches/lists.tsx';
import { describeQuotaUse, loadQuotas } from '#web/pages/custody/limits/quotas.ts';
import { courseKey, protocolStatusView, type CourseRef } from '#governance';
import type { Day } from '#kernel';
import { Section } from '#web/kit/section.tsx';
import { withLaterEntries } from '#web/pages/custody/ledger/later.page.tsx';
import type { Visit } from '#web/visit.ts';
import { readSinceTheVote, showsLosses, type BeforeAndAfter, type SinceFirstCovered } from '#chronicle/dashboards';
import { BeforeAndAfterTile, describeSpans, loadBeforeAndAfter } from './before-and-after.tsx';
import { queryOf } from './load.ts';
import { listCaveats } from './rule-caveats.tsx';
import { LeftAgainstTile, StillHereTile, WhereItIs, listKept } from './rule-figures.tsx';
import { loadRefusals, renderLatestRefusals, renderRefusalTiles } from './rule-refusals.tsx';
import { renderExactFigures } from './since-the-vote.tsx';
import { formatDay } from './time-axis.tsx';
import { describeLeftAgainst } from './wording.ts';

export interface RuleResults {
  /** Falsy if the rule has no figure that the reader may see. */
  readonly working: ComponentChildren;
  readonly folds: ComponentChildren;
}

/** Explains only the figures that the reader is shown. */
function listMethods(visit: Visit, ref: CourseRef, shown?: SinceFirstCovered | null, compared?: BeforeAndAfter) {
  const { since, method } = visit.words.dashboards;
  const [first] = shown?.groups.flatMap(({ totals }) => totals) ?? [];
  return [
    first && since.method,
    first && !showsLosses(first) && method.withheld,
    shown?.notCovered[0] && since.aboutNotCovered({ kind: ref.kind }),
    compared && describeSpans(visit, compared),
  ];
}

export async function renderResults(visit: Visit, ref: CourseRef): Promise<RuleResults> {
  const { since, method } = visit.words.dashboards;
  const found = await readSinceTheVote((view) => visit.read(view), ref, queryOf(visit));
  if (!found) return { working: undefined, folds: undefined };
  const { sinceFirstCovered: shown, hasEnded, from, to } = found;
  const period = { from, to };
  const props = shown ? { visit, shown, hasEnded, ...ref } : undefined;
  const isProtocol = ref.kind === 'protocol';
  const breaches = await loadBreachesAbout(visit, ref.rule);
  const refusals = await loadRefusals(visit, ref.rule, period);
  const compared = isProtocol ? await loadBeforeAndAfter(visit, ref.rule) : undefined;
  const quotas = isProtocol ? await loadQuotas(visit, [ref.rule]) : [];

  const kept = props && listKept(props).length > 0 ? props : undefined;
  const tiles = [
    kept && [<StillHereTile {...kept} />, <LeftAgainstTile {...kept} breaches={breaches.rows} />],
    ...(refusals ? renderRefusalTiles(visit, refusals, kept !== undefined) : []),
    compared && <BeforeAndAfterTile visit={visit} of={compared} />,
  ].filter(Boolean);
  const caveats = listCaveats(visit, breaches, props);
  const days = { from: formatDay(visit, period.from), to: hasEnded ? formatDay(visit, period.to) : undefined };
  const working = tiles.length + caveats.length > 0 && (
    <Section id="since-the-vote" class="working" title={since.title({ hasEnded })} aside={since.days(days)}>
      {tiles.length > 0 && <dl class="tiles">{tiles}</dl>}
      <div class="chart">
        {caveats.length > 0 && <dl class="caveats">{caveats}</dl>}
        {kept && <WhereItIs {...kept} />}
      </div>
    </Section>
  );

  const { materials } = (await visit.read(protocolStatusView)).course.require(courseKey(ref));
  const changing = { materials: materials === 'all' ? undefined : materials, changesFigures: true } as const;
  const methods = [...listMethods(visit, ref, shown, compared), refusals?.all.outside && method.kept].filter(Boolean);
  const folds = [
    { id: 'exact-figures', title: since.exact, content: props && renderExactFigures(props) },
    { id: 'refusals', title: since.latestRefusals, content: refusals && renderLatestRefusals(visit, refusals) },
    { id: 'method', title: method.title, content: methods.length > 0 && methods.map((text) => <p>{text}</p>) },
  ].filter(({ content }) => content);
  return {
    working: [
      shown && working ? await withLaterEntries(visit, changing, working) : working,
      quotas.length > 0 && (
        <Section title={visit.words.custody.rations.quotas}>
          {quotas.map((quota) => (
            <p>{describeQuotaUse(visit, quota)}</p>
          ))}
        </Section>
      ),
    ],
    folds: folds.length > 0 && (
      <section class="fold rule-folds">
        {folds.map(({ id, title, content }) => (
          <details id={id}>
            <summary>{title}</summary>
            {content}
          </details>
        ))}
      </section>
    ),
  };
}

/** Under any of its texts since a day. Undefined if nothing has, or the reader may not know. */
export async function describeLeftAgainstSoFar(
  visit: Visit,
  protocol: string,
  start: Day,
): Promise<string | undefined> {
  if (!clearanceOf(visit.viewer).everything) return undefined;
  const breaches = await readBreachAmounts((view) => visit.read(view));
  return describeLeftAgainst(visit, sumByUnit(breaches.listBooked(protocol).filter(({ day }) => day >= start)));
}
