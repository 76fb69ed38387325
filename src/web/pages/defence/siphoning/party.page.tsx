// The page of one outside party and its affiliates: figures per material, suspicious patterns, and possible responses.
import type { VNode } from 'preact';
import { countedAs } from '#community';
import { draftAsQuery } from '#web/pages/governance/mandates/barrier-draft.ts';
import type { Page } from '#runtime';
import { listDecidingRules, type RefusedRequest } from '#defence/defence-log';
import { PATTERN_KINDS, type Entry, type PatternWithEntries, type ReportedAttempt } from '#defence/siphoning';
import { WaysToRaiseBarrier } from '#web/pages/governance/mandates/barrier-ways.tsx';
import { mayPropose, newProposalPath } from '#web/pages/governance/proposals/proposing/links.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { entryPath, type SummaryNames } from './summary-names.ts';
import { LatestReportedAttempts, ReportAttemptButton } from './reports.page.tsx';
import { MonthlyRefusalsChart, type SummaryWithTrend } from './summaries.page.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';

interface Props {
  readonly visit: Visit;
  readonly names: SummaryNames;
  readonly summary: SummaryWithTrend;
  /** How often the party was refused, and each affiliate. */
  readonly kept: readonly VNode[];
  readonly patterns: readonly PatternWithEntries[];
  /** The latest of the party, and then of each affiliate. */
  readonly refusals: readonly RefusedRequest[];
  readonly handovers: readonly (Entry & { readonly material: string })[];
  /** Members' reports of attempts by this party. Empty for readers outside the community. */
  readonly reports: Page<ReportedAttempt>;
}

function PartyMaterialsSection({ visit, summary: { materials, party, affiliates, asked, refused } }: Props) {
  const { say, words } = visit;
  const { siphoning } = words;
  // A dealer without an account cannot ask, and zeros would suggest that it never tried.
  const figures = asked > 0 ? (['asked', 'refused'] as const) : [];
  return (
    <Section id="materials" title={siphoning.byMaterial}>
      <table class="by-material">
        <thead>
          <tr>
            <td />
            {figures.map((figure) => (
              <th scope="col" class="n">
                {siphoning[figure]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {materials.map((one) => (
            <tr>
              <th scope="row">
                {visit.materialName(one.material) ?? one.material}
                {one.received.length > 0 && (
                  <small>
                    {siphoning.received({
                      amounts: say.list(one.received.map((amount) => visit.formatQuantity(amount))),
                    })}
                  </small>
                )}
              </th>
              {figures.map((figure) => (
                <td class="n">{say.number(one[figure])}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {refused > 0 && (
        <p class="foot">
          {[party, ...affiliates].map((one) => (
            <a href={visit.to(`/refused-requests?party=${one}`)}>{words.defence.allOf({ party: visit.name(one) })}</a>
          ))}
        </p>
      )}
    </Section>
  );
}

/** Each protocol or barrier that refused the party, with how often it did so for each material. */
function RefusingRulesSection({ visit, names, summary, refusals: latest }: Props) {
  const { say, words } = visit;
  const refusals = summary.materials.flatMap(({ material, refusedBy }) => refusedBy.map((by) => ({ ...by, material })));
  return (
    <Section title={words.siphoning.byRule}>
      <List>
        {[...Map.groupBy(refusals, ({ rule }) => rule)].map(([rule, ofRule]) => {
          const versions = latest.flatMap(
            (row) => (listDecidingRules(row).includes(rule) && names.rule(rule, row.since)) || [],
          );
          const link = versions[0] ?? names.rule(rule);
          const counts = say.list(ofRule.map((one) => `${names.stuff(one.material)} (${say.number(one.refused)})`));
          const isAnnulled = [link, ...versions].some((one) => one?.isAnnulled);
          return (
            <ListItem
              title={link?.title ?? rule}
              href={link && visit.to(link.to)}
              detail={isAnnulled ? `${counts}. ${words.siphoning.restedOnAnnulled}` : counts}
            />
          );
        })}
      </List>
    </Section>
  );
}

function PatternFold({ visit, names, pattern }: Props & { readonly pattern: PatternWithEntries }) {
  const { patterns: words } = visit.words.siphoning;
  return (
    <details>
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
  );
}

/** One fold for each kind of pattern, the gravest first. */
function SuspiciousPatternsSection(props: Props) {
  const { patterns: words } = props.visit.words.siphoning;
  return (
    <Section id="patterns" class="observed" title={words.title}>
      <p class="soft">{words.about}</p>
      {PATTERN_KINDS.toReversed().map((kind) => {
        const alike = props.patterns.filter((pattern) => pattern.kind === kind);
        return (
          alike.length > 0 && (
            <details>
              <summary>{words.kinds[kind]}</summary>
              {alike.map((pattern) => (
                <PatternFold {...props} pattern={pattern} />
              ))}
            </details>
          )
        );
      })}
    </Section>
  );
}

const HandoversSection = ({ visit, names, handovers }: Props) => (
  <Section title={visit.words.siphoning.handovers}>
    <List>
      {handovers.map((one) => (
        <ListItem
          title={names.what(one.quantity, one.material)}
          href={visit.to(entryPath(one))}
          detail={`${visit.name(one.party)} · ${visit.say.day(one.at)}`}
        />
      ))}
    </List>
  </Section>
);

/**
 * The materials to preselect in a proposal against this party: those that it was refused or that members reported it
 * for. If there are none, uses all the materials that it has requested or received.
 */
function pickMaterialsToProtect({ summary: { materials }, reports }: Props): string[] {
  const refused = materials.filter((one) => one.refused > 0).map(({ material }) => material);
  const wanted = new Set([...refused, ...reports.rows.flatMap(({ material }) => material ?? [])]);
  return wanted.size > 0 ? [...wanted] : materials.map(({ material }) => material);
}

function ProtectionFold(props: Props) {
  const { visit, summary } = props;
  const { respond } = visit.words.siphoning;
  const parties = new Set([summary.party, ...summary.affiliates].map((id) => countedAs(visit.people, id)));
  const draft = { materials: pickMaterialsToProtect(props), parties: [...parties] };
  return (
    <section class="fold">
      <details>
        <summary>{respond.title}</summary>
        <p>{respond.rule}</p>
        <p class="acts">
          <ButtonLink href={newProposalPath({ rule: 'untouchable', ...draftAsQuery(draft) })}>
            {respond.propose}
          </ButtonLink>
        </p>
        <hr />
        <p>{respond.barrier}</p>
        <WaysToRaiseBarrier visit={visit} {...draft} />
      </details>
    </section>
  );
}

function PartyHeadline({ visit, kept, summary }: Props) {
  const { party, affiliates, materials, asked, refused, reports, trend } = summary;
  const { say, words } = visit;
  const { siphoning } = words;
  const figures = { refusedCount: refused, refused: say.number(refused), askedCount: asked, asked: say.number(asked) };
  const detail = (
    <>
      {kept}
      {materials.length + reports === 0 && siphoning.noDealings}
      {asked > 0 && siphoning.refusedOf(figures)}{' '}
      {reports > 0 && <Phrase of={siphoning.reports.counted({ count: reports, times: say.number(reports) })} />}{' '}
      {affiliates.length > 0 && siphoning.includes({ affiliates: say.list(affiliates.map((one) => visit.name(one))) })}
      {refused > 0 && (
        <>
          <br />
          <MonthlyRefusalsChart visit={visit} months={trend} /> {siphoning.byMonth}
        </>
      )}
    </>
  );
  const actions = (
    <>
      <ReportAttemptButton visit={visit} party={party} />
      <More visit={visit}>
        <a href={visit.to(`/parties/${party}`)}>{siphoning.toParty}</a>
      </More>
    </>
  );
  return (
    <Headline detail={detail} actions={actions}>
      <b>{visit.name(party)}</b>
    </Headline>
  );
}

export function PartySummaryPage(props: Props) {
  const { visit, names, summary, patterns, handovers, reports } = props;
  return (
    <>
      <PartyHeadline {...props} />
      <div class="two">
        <div>
          {patterns.length > 0 && <SuspiciousPatternsSection {...props} />}
          {summary.materials.length > 0 && <PartyMaterialsSection {...props} />}
        </div>
        <div>
          {mayPropose(visit) && <ProtectionFold {...props} />}
          {summary.refused > 0 && <RefusingRulesSection {...props} />}
          <LatestReportedAttempts visit={visit} names={names} page={reports} />
          {handovers.length > 0 && <HandoversSection {...props} />}
        </div>
      </div>
    </>
  );
}
