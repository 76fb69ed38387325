// One polling station: its officers' desk while the polls are open, and its batches of papers afterwards.
import { maySee } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { EvidenceLink } from '#web/kit/evidence.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { SubpageHeading } from '../heading.tsx';
import { nextBatchCode, type BatchOnPage } from './batches.ts';
import { describePaperChoice } from './choices.ts';
import { DeskPanel } from './desk.page.tsx';
import type { Desk } from './desk.ts';
import { batchPath, pollingPhaseOf, type AtStation, type StationOnPage } from './station.ts';
import { formatNameList, describePollingPhase, describeStationProgress, StationActions } from './stations.page.tsx';
import { electionOf } from '#governance/protocol-status/protocol-status.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly at: AtStation;
}

type BatchProps = Props & { readonly batch: BatchOnPage };

const isCounting = ({ row, station }: AtStation): boolean => station.isMine && pollingPhaseOf(row) === 'counting';

function BatchFigures({ visit, at, batch: { agreed, scanFile, enteredBy } }: BatchProps) {
  if (!agreed) return null;
  const { words, say, viewer } = visit;
  const { batches, count } = words.polling;
  const { officers, papers, counted, invalid, drawn, corrections } = agreed;
  const lines = [
    ...(counted ?? []).map((one) => [describePaperChoice(visit, electionOf(at.row), one.choice), one.papers] as const),
    [count.invalid, invalid] as const,
    [count.drawn, drawn] as const,
  ].filter(([, number]) => number > 0);
  const hasScan = counted !== null && enteredBy.length === 0 && scanFile !== undefined;
  return (
    <>
      <table>
        <tbody>
          {[...lines, [batches.total, papers] as const].map(([label, number]) => (
            <tr>
              <th scope="row">{label}</th>
              <td class="n">{say.number(number)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p class="soft">
        {maySee(viewer, ['community']) && batches.agreedBy({ names: formatNameList(visit, officers) })}{' '}
        {counted === null && batches.secret}{' '}
        {hasScan && <EvidenceLink visit={visit} file={scanFile} text={batches.scan} />}
      </p>
      {corrections.map(({ at: when, reasons }) => (
        <UserText class="soft">
          {batches.corrected({ when: visit.formatDayAndTime(when) })}{' '}
          {[...new Set(reasons)].map((text) => words.people.said({ text })).join(' ')}
        </UserText>
      ))}
    </>
  );
}

function BatchSection({ visit, at, batch }: BatchProps) {
  const { batches: words, count } = visit.words.polling;
  const { code, agreed, enteredBy } = batch;
  const href = batchPath(at.row.key, at.station.code, code);
  const hasEntered = enteredBy.includes(visit.viewer.person ?? '');
  const isWaiting = isCounting(at) && enteredBy.length > 0;
  const isMyTurn = isWaiting && (enteredBy.length > 1 || !hasEntered);
  const names = formatNameList(visit, enteredBy);
  const byOne = hasEntered ? words.enteredByYou : (agreed ? words.correctedBy : words.enteredBy)({ name: names });
  const enter = hasEntered ? words.countAgain : words.count;
  return (
    <Section class={isMyTurn ? 'yours' : undefined} title={count.title({ batch: code })}>
      {isWaiting && <p>{enteredBy.length > 1 ? <b>{words.differ({ names })}</b> : byOne}</p>}
      <BatchFigures visit={visit} at={at} batch={batch} />
      {isCounting(at) && (
        <div class="acts">
          <ButtonLink variant={isMyTurn ? 'primary' : 'secondary'} href={agreed ? `${href}/correction` : href}>
            {isWaiting ? enter : words.correct}
          </ButtonLink>
        </div>
      )}
    </Section>
  );
}

function BatchList({ visit, at, batches }: Props & { readonly batches: readonly BatchOnPage[] }) {
  const words = visit.words.polling.batches;
  const { row, station } = at;
  const left = station.marked - station.papers;
  const isUnderWay = batches.some(({ agreed }) => !agreed);
  return (
    <>
      {batches
        .filter(({ agreed }) => agreed || isCounting(at))
        .map((batch) => (
          <BatchSection visit={visit} at={at} batch={batch} />
        ))}
      {isCounting(at) && left > 0 && (
        <section>
          <p>{words.left({ count: visit.say.number(left) })}</p>
          <div class="acts">
            <ButtonLink
              variant={isUnderWay ? 'secondary' : 'primary'}
              href={batchPath(row.key, station.code, nextBatchCode(batches))}
            >
              {batches.length === 0 ? words.first : words.another}
            </ButtonLink>
          </div>
        </section>
      )}
      {isCounting(at) && left === 0 && <p>{station.drawn > 0 ? words.surplus : words.complete}</p>}
    </>
  );
}

interface StationPageData {
  readonly desk: Desk | undefined;
  readonly batches: readonly BatchOnPage[];
  readonly stations: readonly StationOnPage[];
}

export function StationPage({ visit, at, desk, batches, stations }: Props & StationPageData) {
  const { viewer, isPast } = visit;
  const words = visit.words.polling.stations;
  const { proposal, row, station } = at;
  const phase = pollingPhaseOf(row);
  const remaining = station.officers.filter((one) =>
    ['member', 'suspended'].includes(visit.people.member.get(one)?.status ?? ''),
  );
  const mayChange =
    viewer.roles.includes('steward') && (phase === 'ahead' || (phase !== 'over' && remaining.length < 2));
  const isCounted = phase === 'counting' && stations.every(({ marked, papers }) => marked === papers);
  return (
    <div class="slim procedure">
      <SubpageHeading visit={visit} of={proposal} title={station.name} />
      <p>
        {describePollingPhase(visit, row)}{' '}
        {phase !== 'ahead' && <b class="progress">{describeStationProgress(visit, row, station)}</b>}
      </p>
      <ErrorSummary visit={visit} />
      {desk && <DeskPanel visit={visit} href={station.href} desk={desk} />}
      <BatchList visit={visit} at={at} batches={batches} />
      {isCounted && <StationActions visit={visit} row={row} stations={stations} />}
      {maySee(viewer, ['community']) && (
        <p class="soft rest">
          {words.officers({ names: formatNameList(visit, station.officers) })}.{' '}
          {!station.isMine && phase !== 'over' && words.onlyOfficers}
        </p>
      )}
      {mayChange && !isPast && (
        <div class="acts">
          <ButtonLink variant="secondary" href={`${station.href}/officers`}>
            {words.change}
          </ButtonLink>
        </div>
      )}
    </div>
  );
}
