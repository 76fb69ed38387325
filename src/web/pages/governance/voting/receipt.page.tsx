// The page shown after voting. It confirms the ballot, offers a receipt that does not reveal the choice, and lists the
// next steps.
import type { ComponentChildren } from 'preact';
import type { Statement } from '#history/proofs';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { DatedStepList, type Step } from '#web/kit/steps.tsx';
import type { Visit } from '#web/visit.ts';
import type { AwaitedBallot } from '#governance/protocol-status/awaiting.queries.ts';
import { electionOf, type OwnBallot, type ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { NextVote } from './next-vote.tsx';
import { isOwnBallotFixed } from './fixed-ballot.ts';
import { isChoice } from '#governance/proposal-state/choice.ts';
import { labelOptions } from '../proposals/candidates.ts';

interface Props {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly ballot: OwnBallot | undefined;
  readonly statement: Statement | undefined;
  readonly steps: readonly Step[];
  /** The other votes that wait for this voter, soonest deadline first. */
  readonly waiting: readonly AwaitedBallot[];
  /** Tells the last person to vote that the vote may be ready to close early. */
  readonly earlyClose: ComponentChildren;
}

/** Shortens a hash to `4f2a 91c0 7be3 d518`, which is enough to compare two by eye. */
const formatShortHash = (hash: string): string => (hash.slice(0, 16).match(/.{4}/g) ?? []).join(' ');

const ReceiptStripes = () => (
  <svg aria-hidden="true">
    <rect width="100%" height="8" class="f-lichen" />
    {(
      [
        ['governance', 8, 20],
        ['custody', 28, 30],
        ['community', 58, 14],
      ] as const
    ).map(([kind, y, height]) => (
      <>
        <rect y={y} width="100%" height={height} class={`k-${kind}`} />
        <rect y={y} width="100%" height={height} fill={`url(#c-${kind})`} />
      </>
    ))}
  </svg>
);

function ReceiptSlip({
  visit,
  row,
  statement: { time, position, hash },
}: Pick<Props, 'visit' | 'row'> & { readonly statement: Statement }) {
  const {
    words: {
      decisions: { receipt },
    },
    say,
  } = visit;
  return (
    <div class="slip">
      <ReceiptStripes />
      <div>
        <h2>{receipt.ballotOn({ title: row.title })}</h2>
        <dl>
          <dt>{receipt.cast}</dt>
          <dd>{say.dayAndTime(time)}</dd>
          <dt>{receipt.entry}</dt>
          <dd>{receipt.entryOf({ entry: say.number(position) })}</dd>
          <dt>{receipt.proof}</dt>
          <dd>{formatShortHash(hash)}</dd>
        </dl>
      </div>
    </div>
  );
}

/** Repeats the voter's choice if ballots are open. Otherwise says that the ballot is secret. */
function describeOwnChoice(visit: Visit, row: ProposalRow, { choice }: OwnBallot): string {
  const { say } = visit;
  const { decisions } = visit.words;
  const { receipt } = decisions;
  if (choice === null || row.privacy !== 'open') return receipt.secret;
  if (isChoice(choice)) return receipt.youSaid({ choice: decisions.choice[choice].toLowerCase() });
  const election = electionOf(row);
  if (!election) return '';
  const options = labelOptions(visit, election);
  if (election.method === 'approval') {
    const ticked = options.filter(({ option }) => choice.split(',').includes(option)).map(({ title }) => title);
    return ticked.length === 0 ? decisions.approvedNone : decisions.approved({ titles: say.list(ticked) });
  }
  const titles = new Map(options.map(({ option, title }) => [option, title]));
  return decisions.order({
    titles: choice
      .split('>')
      .map((group) => say.list(group.split('=').map((code) => titles.get(code) ?? decisions.statusQuo)))
      .join(' · '),
  });
}

export function ReceiptPage({ visit, row, ballot, statement, steps, waiting, earlyClose }: Props) {
  const { say, isPast } = visit;
  const { decisions } = visit.words;
  const { receipt } = decisions;
  const at = `/proposals/${row.key}`;
  if (!ballot || !statement)
    return (
      <>
        <h1>
          <b>{receipt.none}</b>
        </h1>
        <p>
          <a href={at}>{row.title}</a>
        </p>
      </>
    );
  const isOpen = !isPast && row.closesAt !== null && row.closesAt > visit.now && row.outcome === null;
  return (
    <>
      <h1>
        <b>{receipt.title}</b>
      </h1>
      <p class="big">{describeOwnChoice(visit, row, ballot)}</p>
      {earlyClose}
      <NextVote visit={visit} waiting={waiting} />
      <ReceiptSlip visit={visit} row={row} statement={statement} />
      {!visit.phone && (
        <p>
          <ButtonLink
            variant={waiting.length > 0 ? 'secondary' : 'primary'}
            href={`/receipts/${statement.position}.json`}
            download={`receipt-${statement.position}.json`}
          >
            {receipt.save}
          </ButtonLink>
        </p>
      )}
      <p class="soft">
        {receipt.proves}
        {isOpen && !isOwnBallotFixed(visit, ballot) && (
          <>
            {' '}
            {receipt.change({ until: visit.formatDeadline(row.closesAt ?? say.now.toString()) })}{' '}
            <a href={`${at}#ballot`}>{receipt.changeLink}</a>
          </>
        )}
      </p>
      <p class="foot">
        <a href="/receipts">{receipt.check.title}</a>
      </p>
      {steps.length > 0 && (
        <>
          <h2 class="lead">{receipt.next}</h2>
          <DatedStepList visit={visit} steps={steps} />
        </>
      )}
      <p class="lead">
        <a href="/">{visit.words.refused.toToday}</a>
      </p>
    </>
  );
}
