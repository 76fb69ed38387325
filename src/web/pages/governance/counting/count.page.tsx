// Shows step by step how a closed vote was counted, and compares a recount with the announced result.
import { Headline } from '#web/kit/headline.tsx';
import { RollBarWithCounts } from '#web/kit/roll.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { TableVote } from '#governance/proposal-state/table-vote.ts';
import type { Recount } from '#governance/counting/recount.ts';
import type { Certificate } from '#governance/proposal-state/certificate.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import type { VoteStanding } from '../proposals/proposal.ts';
import { explainCount, countTableRows, hasPreferenceCycle, MAX_OPTIONS_COMPARED, compareOptionPairs } from './count.ts';
import { optionLabelLookup } from '../proposals/candidates.ts';

export interface VoteCountPageProps {
  readonly visit: Visit;
  readonly row: ProposalRow;
  /** The certified result. Undefined until the vote is certified. */
  readonly certificate: Certificate | undefined;
  /** The recount from the log. Undefined for non-members, who see only the announced result. */
  readonly recount: Recount | undefined;
  readonly standing: VoteStanding | undefined;
  /** The record, if the council voted at a table. */
  readonly table?: TableVote | undefined;
}

/** A recount of a show of hands only repeats the tellers' figures, so it is shown only if it differs. */
export const recountToShow = (
  certificate: Certificate | undefined,
  recount: Recount | undefined,
): Recount | undefined => (certificate?.hands && recount?.agrees ? undefined : recount);

export function CountTable({
  visit,
  row,
  certificate,
  recount,
}: Omit<VoteCountPageProps, 'standing'> & { readonly certificate: Certificate }) {
  const {
    words: {
      decisions: { count: words },
    },
    say,
  } = visit;
  const again = recount && new Map(countTableRows(visit, row, recount.recounted));
  return (
    <div class="wide counted">
      <table>
        <thead>
          <tr>
            <th scope="col">{words.what}</th>
            <th scope="col" class="n">
              {words.announced}
            </th>
            {again && (
              <th scope="col" class="n">
                {words.again}
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {countTableRows(visit, row, certificate).map(([what, votes]) => {
            const found = again?.get(what);
            return (
              <tr>
                <th scope="row">{what}</th>
                <td class="n">{say.number(votes)}</td>
                {again && (
                  <td class="n">
                    {found === votes ? (
                      say.number(votes)
                    ) : (
                      <b class="differs">{found === undefined ? '–' : say.number(found)}</b>
                    )}
                  </td>
                )}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

/** For a ranked vote, shows for each pair of options how many voters preferred each one. */
function PairwiseResults({
  visit,
  row,
  vote,
}: {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly vote: Certificate | Recount['recounted'];
}) {
  if (!('election' in vote) || vote.election.method !== 'ranked') return null;
  const {
    words: {
      decisions: { count: words },
    },
    say,
  } = visit;
  const titleOf = optionLabelLookup(visit, row.measure);
  const pairs = compareOptionPairs(vote.election);
  return (
    <Section title={words.pairs}>
      <p class="soft">
        {words.pairsHow}
        {vote.election.options.length > MAX_OPTIONS_COMPARED &&
          ` ${words.firstOnes({ count: say.number(MAX_OPTIONS_COMPARED) })}`}
      </p>
      <ul class="news pairs">
        {pairs.map(({ ahead, behind, votes, against }) => (
          <li>
            <b>{titleOf(ahead)}</b>
            <b class="n">{say.number(votes)}</b>
            <span>{titleOf(behind)}</span>
            <span class="n">{say.number(against)}</span>
          </li>
        ))}
      </ul>
      {hasPreferenceCycle(vote.election, pairs) && <p>{words.circle}</p>}
    </Section>
  );
}

function CountDetails(seen: VoteCountPageProps & { readonly certificate: Certificate }) {
  const { visit, row, certificate, recount, standing } = seen;
  const { count: words } = visit.words.decisions;
  const vote = recount?.recounted ?? certificate;
  return (
    <div class="two">
      <div>
        <Section title={words.steps}>
          <ol class="steps">
            {explainCount(visit, row, certificate, vote, seen.table).map(({ title, sentences }) => (
              <li>
                <b>{title}</b>
                {sentences.map((text) => (
                  <p>{text}</p>
                ))}
              </li>
            ))}
          </ol>
        </Section>
        <PairwiseResults visit={visit} row={row} vote={vote} />
      </div>
      <div>
        <Section title={words.figures}>
          {standing?.count && <RollBarWithCounts visit={visit} vote={standing.count} />}
          <CountTable {...seen} />
          {recount?.leftOut && (
            <p>
              <b>{words.leftOut({ count: recount.leftOut.length })}</b>
            </p>
          )}
        </Section>
        {recount && (
          <section class="fold">
            <details>
              <summary>{words.elsewhere}</summary>
              <p>{words.elsewhereHow}</p>
              <p>
                <code>biolithic recount {row.key}</code>
              </p>
              <dl class="prints">
                <dt>{words.ballots}</dt>
                <dd>
                  <code>{recount.recounted.ballotsHash}</code>
                </dd>
                <dt>{words.certificate}</dt>
                <dd>
                  <code>{recount.certificateHash}</code>
                </dd>
              </dl>
            </details>
          </section>
        )}
      </div>
    </div>
  );
}

export function CountPage(seen: VoteCountPageProps) {
  const { visit, row, certificate } = seen;
  const { count: words } = visit.words.decisions;
  const recount = recountToShow(certificate, seen.recount);
  const source = recount ? words.how : words.membersOnly;
  const [first, rest] =
    certificate === undefined
      ? words.notYet
      : recount === undefined
        ? words.told
        : recount.agrees
          ? words.right
          : words.wrong;
  // If the recount differs from the result, the headline says that instead.
  const isVoid = row.state === 'annulled' && recount?.agrees !== false;
  return (
    <>
      <p class="when">
        <a href={visit.to(`/proposals/${row.key}`)}>{row.title}</a>
      </p>
      <Headline detail={certificate && (certificate.hands ? words.tellersWord : source)}>
        {isVoid ? <b>{visit.words.disputes.voided}</b> : [first, ' ', <b>{rest}</b>]}
      </Headline>
      {certificate && <CountDetails {...seen} certificate={certificate} recount={recount} />}
    </>
  );
}
