// The page of one outside party and its affiliates: figures per material, suspicious patterns, and possible responses.
import type { Page } from '#runtime';
import type { Entry, PatternWithEntries, ReportedAttempt } from '../index.ts';
import { WaysToRaiseBarrier } from '#governance/sessions/pages/mandates/barrier-ways.tsx';
import { draftAsQuery, mayPropose, newProposalPath } from '#governance/enactment/pages/guardian.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { MaterialPatterns, MaterialSwatch } from '#web/kit/material.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { entryPath, type SummaryNames } from './summary-names.ts';
import { LatestReportedAttempts } from './reports.page.tsx';
import { WeeklyRefusalsChart, type SummaryWithTrend } from './summaries.page.tsx';

interface Props {
  readonly visit: Visit;
  readonly names: SummaryNames;
  readonly summary: SummaryWithTrend;
  readonly patterns: readonly PatternWithEntries[];
  readonly handovers: readonly (Entry & { readonly material: string })[];
  /** Members' reports of attempts by this party. Undefined for readers outside the community. */
  readonly reports: Page<ReportedAttempt> | undefined;
}

function PartyMaterialsSection({ visit, names, summary: { materials, party, affiliates, refused } }: Props) {
  const { say, words } = visit;
  const { siphoning } = words;
  const formatOccurrences = (n: number): string => siphoning.times({ count: n, formatted: say.number(n) });
  return (
    <Section title={siphoning.byMaterial}>
      {materials.length === 0 && <p class="soft">{siphoning.noDealings}</p>}
      <MaterialPatterns codes={materials.map(({ material }) => material)} />
      <ul class="summaries">
        {materials.map((one) => (
          <li>
            <h3 class="with-swatch">
              <MaterialSwatch code={one.material} />
              {visit.materialName(one.material) ?? one.material}
            </h3>
            <dl>
              <dt>{siphoning.asked}</dt>
              <dd>{one.asked === 0 ? siphoning.never : formatOccurrences(one.asked)}</dd>
              <dt>{siphoning.refused}</dt>
              <dd>
                {one.refused === 0 && siphoning.never}
                {one.refusedBy.map(({ rule, refused: n }) => (
                  <span class="own-line">
                    <Phrase of={siphoning.timesByRule({ times: formatOccurrences(n), rule: names.rule(rule) })} />
                  </span>
                ))}
              </dd>
              <dt>{siphoning.received}</dt>
              <dd>{say.list(one.received.map((amount) => visit.formatQuantity(amount))) || siphoning.nothing}</dd>
            </dl>
          </li>
        ))}
      </ul>
      {refused > 0 && (
        <p class="foot">
          {[party, ...affiliates].map((one) => (
            <a href={visit.to(`/defence?party=${one}`)}>{words.defence.allOf({ party: visit.name(one) })}</a>
          ))}
        </p>
      )}
    </Section>
  );
}

function SuspiciousPatternsSection({ visit, names, patterns }: Props) {
  const { patterns: words } = visit.words.siphoning;
  return (
    <Section id="patterns" class="observed" title={words.title}>
      <p class="soft">{words.about}</p>
      {patterns.map((pattern, n) => (
        <details open={n === 0}>
          <summary>{names.pattern(pattern)}</summary>
          <ol class="steps">
            {pattern.entries.map((entry) => (
              <li>
                <a href={visit.to(entryPath(entry))}>
                  {words.entry[entry.kind]({
                    party: visit.name(entry.party),
                    goods: names.what(entry.quantity, pattern.material),
                    member: visit.name(entry.member ?? entry.party),
                  })}
                </a>
                <span class="soft small">{visit.say.dayAndTime(entry.at)}</span>
              </li>
            ))}
          </ol>
          {pattern.hasMore && <p class="quote small">{words.more}</p>}
        </details>
      ))}
    </Section>
  );
}

function HandoversSection({ visit, names, handovers }: Props) {
  return (
    <Section title={visit.words.siphoning.handovers}>
      <ul class="news">
        {handovers.map((one) => (
          <li>
            <a href={visit.to(entryPath(one))}>{names.what(one.quantity, one.material)}</a>
            <span class="small">
              {visit.name(one.party)} · {visit.say.dayAndTime(one.at)}
            </span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

/**
 * The materials to preselect in a proposal against this party: those that it was refused or that members reported it
 * for. If there are none, uses all the materials that it has requested or received.
 */
function pickMaterialsToProtect({ summary: { materials }, reports }: Props): string[] {
  const refused = materials.filter((one) => one.refused > 0).map(({ material }) => material);
  const wanted = new Set([...refused, ...(reports?.rows ?? []).flatMap(({ material }) => material ?? [])]);
  return wanted.size > 0 ? [...wanted] : materials.map(({ material }) => material);
}

function ProposeProtectionSection(props: Props) {
  const { visit, summary } = props;
  const { respond } = visit.words.siphoning;
  const draft = { materials: pickMaterialsToProtect(props), parties: [summary.party, ...summary.affiliates] };
  return (
    <Section class="respond" title={visit.words.defence.next.title}>
      <p>{respond.rule}</p>
      <p class="acts">
        <ButtonLink href={newProposalPath({ rule: 'untouchable', ...draftAsQuery(draft) })}>
          {respond.propose}
        </ButtonLink>
      </p>
      <hr />
      <p>{respond.barrier}</p>
      <WaysToRaiseBarrier visit={visit} {...draft} />
    </Section>
  );
}

export function PartySummaryPage(props: Props) {
  const { visit, names, summary, patterns, handovers, reports } = props;
  const { say, words } = visit;
  const { party, affiliates, asked, refused, trend } = summary;
  return (
    <>
      <p class="when">
        <a href={visit.to('/defence')}>{words.frame.defence}</a>
      </p>
      <h1>
        <b>{visit.name(party)}</b>
      </h1>
      <p class="big">
        {affiliates.length > 0 &&
          `${words.siphoning.includes({ affiliates: say.list(affiliates.map((one) => visit.name(one))) })} `}
        {asked > 0 &&
          words.siphoning.refusedOf({
            refusedCount: refused,
            refused: say.number(refused),
            askedCount: asked,
            asked: say.number(asked),
          })}
      </p>
      {refused > 0 && <WeeklyRefusalsChart visit={visit} weeks={trend} />}
      <p class="foot">
        <a href={visit.to(`/parties/${party}`)}>{words.siphoning.toParty}</a>
      </p>
      <div class="two">
        <div>
          {patterns.length > 0 && <SuspiciousPatternsSection {...props} />}
          <PartyMaterialsSection {...props} />
        </div>
        <div>
          {mayPropose(visit) && <ProposeProtectionSection {...props} />}
          {reports && <LatestReportedAttempts visit={visit} names={names} page={reports} party={party} />}
          {handovers.length > 0 && <HandoversSection {...props} />}
        </div>
      </div>
    </>
  );
}
