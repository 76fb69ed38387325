// The rule book: the charter's text, and the protocols, barriers and resolutions in force. What has ended comes last.
import type { ComponentChildren } from 'preact';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { clauseInWords, measureInWords } from '#web/kit/clause.ts';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { UserText } from '#web/kit/written.tsx';
import { describeTableVote } from '../council-table/witnesses.ts';
import type { ProtocolTextRow } from '#governance/deliberation/texts.queries.ts';
import { activeBarriers } from '#governance/mandates/mandates.queries.ts';
import type { ResolutionRow } from '#governance/protocol-status/resolutions.rows.ts';
import { mayPropose } from './proposing/links.ts';
import { describeProtocolEnd, describeProtocolLimits, type ProtocolRow } from './protocol-status.ts';
import {
  listBarrierLines,
  listProtocolLines,
  listVoteLines,
  readRuleVote,
  type VoteLine,
  type VoteSources,
} from './rule-votes.ts';
import { describeResolutionEnd } from './resolution.tsx';
import { hasCouncil, isForCouncil } from '#community';
import { describeCharterRule } from '#web/pages/community/charter/sentences.ts';

interface Props extends VoteSources {
  readonly rows: readonly {
    readonly row: ProtocolRow;
    readonly leftAgainst: string | undefined;
    readonly refusals: ComponentChildren;
  }[];
  /** The last texts of protocols that are no longer in force. */
  readonly former: readonly ProtocolTextRow[];
  /** All that were ever in force, newest first. Empty if the reader may not see them. */
  readonly resolutions: readonly ResolutionRow[];
}

interface Entry {
  readonly title: string;
  readonly href: string;
  readonly votes: readonly (VoteLine | Pick<VoteLine, 'text'>)[];
  readonly says: ComponentChildren;
  /** What has happened under it. */
  readonly status?: ComponentChildren;
}

function listCharter(props: Props): Entry[] {
  const { visit, tables } = props;
  const { community, words } = visit;
  if (!community?.inForceSince) return [];
  const change = tables.movedPart.get('text')?.by;
  const votes = [
    { text: words.decisions.ruleVotes.founders({ day: visit.say.dayAndYear(community.inForceSince) }) },
    ...(change ? listVoteLines(visit, [readRuleVote(props, 'amended', change, visit.now)]) : []),
  ];
  const says = <UserText>{community.charterText}</UserText>;
  const status = [
    hasCouncil(community.rules) && <p>{describeCharterRule(visit, community.rules, 'council')}</p>,
    <p class="soft no-print">
      <a href={visit.to('/charter')}>{words.decisions.ruleBook.settings}</a>
    </p>,
  ];
  return [{ title: words.charter.text.title, href: '/charter', votes, says, status }];
}

const listProtocols = ({ rows, ...sources }: Props): Entry[] =>
  rows.map(({ row, leftAgainst, refusals }) => {
    const { visit } = sources;
    const { key, title, prose, clauses, suspended } = row;
    const { protocols, nothingElse } = visit.words.decisions;
    const says = [
      ...clauses.map((clause) => {
        const until = suspended.find((one) => one.clause === clause.id)?.until;
        return (
          <p>
            {until !== undefined && <b>{protocols.suspended({ until: visit.say.end.dayAndTime(until) })} </b>}
            {clauseInWords(visit, clause)}
          </p>
        );
      }),
      prose !== title && <UserText>{visit.words.people.said({ text: prose })}</UserText>,
    ];
    const limits = [describeProtocolLimits(visit, row), clauses.length === 0 && nothingElse].filter(Boolean).join(' ');
    const status = [
      limits && <p class="soft">{limits}</p>,
      refusals,
      leftAgainst && (
        <p class="no-print">
          <b>{leftAgainst}.</b>
        </p>
      ),
    ];
    const votes = listProtocolLines(sources, key, { isBrief: true });
    return { title, href: `/protocols/${key}`, votes, says, status };
  });

const listBarriers = ({ visit, tables, mandates }: Props): Entry[] =>
  activeBarriers(mandates, visit.now).map((barrier) => {
    const { key, title, scope, transit, reasons, until } = barrier;
    const says = [
      <p>{measureInWords(visit, { kind: 'raise-barrier', scope, transit, reasons, until }).join(' ')}</p>,
      <UserText>{visit.words.people.said({ text: reasons })}</UserText>,
    ];
    return { title, href: `/barriers/${key}`, votes: listBarrierLines({ visit, tables, mandates }, barrier), says };
  });

const listResolutions = ({ visit, tables, mandates, resolutions }: Props): Entry[] =>
  resolutions
    .filter(({ state }) => state === 'in-force')
    .map(({ key, title, prose, once, adoptedAt }) => {
      const says = [
        prose !== title && <UserText>{prose}</UserText>,
        once && <p class="soft">{visit.words.clauses.measure.once}</p>,
      ];
      const votes = listVoteLines(visit, [readRuleVote({ visit, tables, mandates }, 'adopted', key, adoptedAt)]);
      return { title, href: `/proposals/${key}`, votes, says };
    });

/** The book on paper has only what is in force, so this is not printed. */
function NoLongerInForce({ visit, tables, former, resolutions, isOpen }: Props & { readonly isOpen: boolean }) {
  const protocols = former.map((text) => ({
    title: text.title,
    path: `/protocols/${text.protocol}`,
    endedAt: text.endedAt ?? '',
    end: [describeProtocolEnd(visit, text)],
  }));
  const ended = resolutions.flatMap((row) => {
    const end = describeResolutionEnd(visit, tables, row);
    return end ? [{ title: row.title, path: `/proposals/${row.key}`, endedAt: row.endedAt ?? '', end }] : [];
  });
  const all = [...protocols, ...ended].toSorted((a, b) => b.endedAt.localeCompare(a.endedAt));
  if (all.length === 0) return null;
  return (
    <section class="fold no-print">
      <details open={isOpen}>
        <summary>{visit.words.decisions.protocols.former}</summary>
        <List>
          {all.map(({ title, path, end }) => (
            <ListItem title={title} href={visit.to(path)} detail={<Phrase of={end} links={false} />} />
          ))}
        </List>
      </details>
    </section>
  );
}

export function ProtocolsPage(props: Props) {
  const { visit, rows } = props;
  const { protocols, ruleBook, propose } = visit.words.decisions;
  const [first, name] = ruleBook.headline({ name: visit.community?.name ?? '' });
  const prevails = props.resolutions.some((one) => one.state === 'in-force' && isForCouncil(one))
    ? ` ${visit.words.council.membersPrevail}`
    : '';
  const yields = rows.some(({ row }) => isForCouncil(row)) ? ` ${visit.words.decisions.conflicts.membersPrevail}` : '';
  const parts = [
    { id: 'charter', entries: listCharter(props) } as const,
    { id: 'protocols', entries: listProtocols(props), about: protocols.about + yields } as const,
    { id: 'barriers', entries: listBarriers(props) } as const,
    { id: 'resolutions', entries: listResolutions(props), about: ruleBook.notEnforced + prevails } as const,
  ].filter(({ entries }) => entries.length > 0);
  const actions = (
    <>
      {mayPropose(visit) && <ButtonLink href="/proposals/new">{propose}</ButtonLink>}
      <PrintButton text={ruleBook.print} />
      <More visit={visit}>
        {mayPropose(visit) && <a href="/adoption">{visit.words.adoption.title}</a>}
        {rows.length > 0 && <SpreadsheetLink visit={visit} list="/protocols" />}
      </More>
    </>
  );
  return (
    <div class="rule-book">
      <Headline detail={ruleBook.asOf({ day: visit.say.dayAndYear(visit.now) })} actions={actions}>
        {first} <b>{name}</b>
      </Headline>
      {parts.length > 2 && (
        <nav class="foot no-print" aria-label={ruleBook.contents}>
          {parts.map(({ id }) => (
            <a href={`#${id}`}>{ruleBook.parts[id]}</a>
          ))}
        </nav>
      )}
      {parts.map(({ id, entries, about }) => (
        <Section id={id} title={ruleBook.parts[id]}>
          {about && <p class="soft">{about}</p>}
          {entries.map(({ title, href, votes, says, status }) => (
            <article class="in-force">
              <h3>
                <a href={visit.to(href)}>{title}</a>
              </h3>
              {says}
              <p class="soft">{votes.map(({ text }) => text).join(' · ')}</p>
              {votes.map(
                (line) =>
                  'vote' in line &&
                  line.vote.table && <p class="soft">{describeTableVote(visit, line.vote.table).join(' ')}</p>,
              )}
              {status}
            </article>
          ))}
          {id === 'resolutions' && <SpreadsheetLink visit={visit} list="/resolutions" />}
        </Section>
      ))}
      <NoLongerInForce {...props} isOpen={parts.length < 2 || visit.query['state'] !== undefined} />
    </div>
  );
}
